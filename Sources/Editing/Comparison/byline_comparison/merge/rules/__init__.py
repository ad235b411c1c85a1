"""Refuses edits that may depend on each other. The rules read outlines, and so apply to every format."""
