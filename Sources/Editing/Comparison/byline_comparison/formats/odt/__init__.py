"""Reads an ODT into a form that does not vary between saves, and writes it again."""
