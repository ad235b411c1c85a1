"""Compares and merges articles. `diff`, `merge` and `office` each begin in their module `command`."""

import os

from byline_comparison.languages import set_language

# The other modules translate their constants when they are imported.
set_language(os.environ.get("BYLINE_LANGUAGE"))
