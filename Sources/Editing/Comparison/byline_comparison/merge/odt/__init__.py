"""Merges the body, the styles and the other parts of an ODT."""
