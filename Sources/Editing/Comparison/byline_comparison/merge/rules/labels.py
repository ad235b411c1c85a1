"""A label keeps the meaning that its author saw.

Ada defines, changes or removes the note [^1]. Then Grace can neither define it nor add a reference to it.
"""

import itertools
import re
from collections import defaultdict
from collections.abc import Sequence

from byline_comparison.failure import Failure
from byline_comparison.formats.outline import Outline
from byline_comparison.formats.sentences import words
from byline_comparison.languages import t
from byline_comparison.merge.quotation import quotation

# Each matches a definition in lower case, and captures its label.
DEFINITIONS = [
    re.compile(pattern, re.MULTILINE) for pattern in (
        r"^[>* ]*(\[[^]\n]+\]):.*",  # [^1]: A note, or [report]: a link
        r"^(?:\.\. )?(\[(?:\d+|#\w+|fn:\w+)\]|\(\d+\)|[⁰¹²³⁴-⁹†‡]+)(?!:).*",  # [1] A source
        r"^[#*_!\[ ]*([^\W\d]+\.? \d+)[*_]*(?:[.:]| [-–—])[*_ ].*",  # Figure 2: A caption
        r"(?:\{#|\\label\{|\\bibitem\{|\b(?:id|name)=[\"']|^\.\. _|^\[\[)([\w:.-]*\w)",  # An anchor
    )
]
HEADING = re.compile("^#+ (.*)", re.MULTILINE)


def definitions(text: str) -> defaultdict[str, list[str]]:
    found = defaultdict(list)
    for pattern in DEFINITIONS:
        for definition in pattern.finditer(text):
            found[definition[1]].append(definition[0])
    for heading in filter(None, map(words, HEADING.findall(text))):
        found["#" + "-".join(heading)].append("heading")
    return found


def mentions(label: str, text: str) -> int:
    return len(re.findall(re.escape(label) + r"\b" * label[-1].isalnum(), " ".join(text.split())))


def check_labels(outlines: Sequence[Outline]) -> None:
    """Checks the base, the file, the other text and the result."""
    base, *sides, merged = (
        "\n".join(" ".join(line.lower().split()) for line in outline.lines) for outline in outlines)
    old, new = definitions(base), definitions(merged)
    for side, opposite in itertools.permutations(sides):
        ours, theirs = definitions(side), definitions(opposite)
        for label in sorted({*old, *ours}):
            if ours[label] == old[label]:
                continue
            # Two sections may have one title, as long as nothing links to it.
            is_unused_title = label.startswith("#") and not mentions(label, merged)
            is_doubled = len(new[label]) > len(ours[label]) and not is_unused_title
            is_redefined = ours[label] != theirs[label] and mentions(label, merged) > mentions(label, side)
            if is_doubled or is_redefined:
                raise Failure(t(
                    "“{passage}” does not refer to the same thing in both versions",
                    {"passage": quotation(label)}))
