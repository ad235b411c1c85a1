"""Recognizes the markup of plain text: Markdown, AsciiDoc, reStructuredText, HTML, LaTeX and wikis."""

import functools
import re

from byline_comparison.formats.sentences import CACHED_PARAGRAPHS

# A list's item.
BULLET = re.compile(r"([-*+•]+|\d{1,3}[.)])\s")
# A list's item, a note, or a field such as "title: Budget".
ITEM = re.compile(r"([-*+•]|\d{1,3}[.)]|\[[^]]+\]:?|\w+:)\s")
# Each group gives the level in one language.
HEADING = re.compile(r"(?:> ?)*(#{1,6}) |(={1,6}) ?\w|(?:<h|h)([1-6])(?:[ >]|\. )|\\((?:sub)*)section\b")
# Exactly four such signs enclose a block in AsciiDoc.
UNDERLINE = re.compile(r"([-=~^])(?:\1{2}|\1{4,})")
CODE_FENCE = re.compile(r"(?:> ?)*(?:```|~~~)[^`~]*$")
SOURCE_BLOCK = "[source"
# A picture, a caption, an anchor or a directive.
EMBEDDING = re.compile(r"!\[|\[\[|\.\w|:\w|\w+::")
# A heading, or a line of signs such as a rule.
STANDS_ALONE = re.compile(rf"{HEADING.pattern}|{CODE_FENCE.pattern}|\W+$")
# Tags, attributes, commands and the targets of links.
MARKUP = re.compile(
    r"<[^<>]*>|\{[:%{#.][^{}]*\}|\]\([^()]*\)|\bhttps?://[^\s\[]*|\\(?:begin|end)\{\w*\*?\}|\\[a-z]+"
    r"|^[> ]*(?:```|~~~|:::|\.\. [\w-]+::).*|^\[(?![A-Z][a-z])[\w,.=\" -]*\]$|^h[1-6]\. ")


def heading_level(line: str, following: str) -> int:
    """Returns 0 unless the line is marked as a heading, or underlined by the following one."""
    if found := HEADING.match(line):
        hashes, equals, digit, prefixes = found.groups("")
        return len(hashes or equals) or int(digit or 0) or 1 + prefixes.count("sub")
    if UNDERLINE.fullmatch(following) and not STANDS_ALONE.match(line) and not ITEM.match(line):
        return 1 + "=-~^".index(following[0])
    return 0


@functools.lru_cache(CACHED_PARAGRAPHS)
def without_markup(text: str) -> str:
    return MARKUP.sub(" ", text)
