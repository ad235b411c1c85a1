"""Shortens a document's words for a message."""

from byline_comparison.formats.texts import printable
from byline_comparison.languages import t

QUOTATION_LENGTH = 70


def shorten(text: str, length: int) -> str:
    return text if len(text) <= length else text[:length - 1].rsplit(" ", 1)[0] + "…"


def quotation(passage: str) -> str:
    return shorten(printable(" ".join(passage.split())), QUOTATION_LENGTH) or t("(a passage without words)")
