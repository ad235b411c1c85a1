"""A key names one thing: a field such as "embargo: Friday", or a table's row by its first cell.

Ada adds "embargo: Friday" to the front matter, and Grace adds "embargo: none" below. Both would stay.
"""

import itertools
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import cast

from byline_comparison.failure import Failure
from byline_comparison.formats.outline import Outline
from byline_comparison.formats.sentences import words
from byline_comparison.languages import t
from byline_comparison.merge.edits import Edit, check_sizes, find_edits, revisions
from byline_comparison.merge.quotation import quotation
from byline_comparison.merge.rules.prose import changed_units
from byline_comparison.merge.rules.spelling import is_respelled

# As in YAML, TOML, Org and AsciiDoc. It captures the indentation, a list's dash, and the key.
FIELD = re.compile(r"(\s*)(- +)?(?:#\+|:|[\"'*]{1,2})?(\w[\w .-]{0,40})[\"'*]{0,2} *[:=](?!//)")
FRONT_MATTER_FENCES = ("---", "+++")
TOML_TABLE = re.compile(r"\[.*\]")
# A longer first cell is text, and no name for its row.
KEY_WORDS = 4

# A key, after the fields that it is nested in.
Key = tuple[str, ...]


def field_groups(lines: list[str]) -> Iterator[list[Key]]:
    """Yields the keys of the front matter, and of each other run of fields."""
    keys: list[Key] = []
    parents: list[tuple[int, str]] = []
    is_front_matter = False
    for number, line in enumerate(filter(str.strip, lines)):
        if field := FIELD.match(line):
            indentation = len(field[1])
            if field[2]:
                # Each item of a list has its own fields.
                parents = [*(one for one in parents if one[0] <= indentation), (indentation + 1, line)]
                indentation += len(field[2])
            parents = [*(one for one in parents if one[0] < indentation), (indentation, field[3].strip())]
            keys.append(tuple(name.casefold() for _, name in parents))
        elif line.rstrip() in FRONT_MATTER_FENCES and (number == 0 or is_front_matter):
            is_front_matter = number == 0
        elif is_front_matter and TOML_TABLE.match(line):
            parents = [(-1, line)]
        elif not is_front_matter and not line.startswith((" ", "\t", "- ")):
            yield keys
            keys, parents = [], []
    yield keys


def row_key(row: Sequence[str]) -> list[str]:
    return words(row[0].casefold()) if row else []


def doubled_keys(outline: Outline) -> Counter[Key]:
    """Counts for each key the tables and the groups of fields that have it more than once."""
    groups = list(field_groups(outline.lines))
    groups += [[(" ".join(key),) for key in map(row_key, table) if key] for table in outline.tables]
    return Counter(key for group in groups for key, count in Counter(group).items() if count > 1)


def names_another_row(old: list[str], new: list[str]) -> bool:
    return len(old) <= KEY_WORDS and not set(old) <= set(new) and not is_respelled(old, new)


def changes_keys(base: Sequence[Sequence[str]], edit: Edit) -> bool:
    old, new = base[edit.start:edit.stop], cast(Sequence[Sequence[str]], edit.units)
    return list(map(row_key, old)) != list(map(row_key, new))


def check_renamed_rows(outlines: Sequence[Outline]) -> None:
    """Ada turns the row "North" into "South", and Grace corrects North's votes. South would get them."""
    base, *sides = ([tuple(row) for table in outline.tables for row in table[1:]] for outline in outlines)
    edits = [list(find_edits(base, side, lambda row: words(" ".join(row)))) for side in sides]
    # Tables that were merged one by one can be oversized together, which would hide a renamed row.
    for own, opposite in itertools.permutations(edits):
        changed = changed_units(opposite)
        check_sizes(edit for edit in own if changed & changed_units([edit]) and changes_keys(base, edit))
    ours, theirs = map(revisions, edits)
    for index in sorted(ours.keys() & theirs.keys()):
        old, *new = map(row_key, (base[index], sides[0][ours[index]], sides[1][theirs[index]]))
        if new[0] != new[1] and any(names_another_row(old, key) for key in new):
            raise Failure(t(
                "one version renames the row “{row}”, and the other changes it",
                {"row": quotation(base[index][0])}))


def check_keys(outlines: Sequence[Outline]) -> None:
    """Checks the base, the file, the other text and the result."""
    file, other, merged = map(doubled_keys, outlines[1:])
    for key in merged - (file | other):
        raise Failure(t(
            "both versions add “{passage}”, which would then appear twice", {"passage": quotation(key[-1])}))
    check_renamed_rows(outlines[:3])
