"""The parts of scripts/mixed-versions."""
