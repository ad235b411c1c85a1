"""Byline inside LibreOffice: reports each document to `byline lsp`, and shows what that returns.

The package has no lock rules. Start reading at `extension`, which routes events and messages to a
`document`. Everything but the pipes in `connection` runs on LibreOffice's main thread. That thread also runs
callbacks in the middle of a load, a save or a dialog, so a document postpones its work while it is busy.
"""

from .languages import locale_language, set_language

BUTTON_PROTOCOL = "org.byline.button:"

# Until the server names the daemon's language.
set_language(locale_language())
