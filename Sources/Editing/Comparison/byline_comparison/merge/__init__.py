"""Combines two texts that were edited from one base."""
