"""Reads plain text, ODT and DOCX."""
