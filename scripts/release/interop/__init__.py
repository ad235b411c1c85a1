"""The parts of scripts/release/mixed-versions."""
