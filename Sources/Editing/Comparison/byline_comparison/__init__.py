"""Compares and merges articles. `diff`, `merge` and `office` each begin in their module `command`."""
