"""Compares two texts by word, and names their other differences."""
