"""A number that both sides changed alike may count what each has added.

Ada adds a school, and changes "4 schools" to 5. Grace adds another, and does the same. There are 6.
"""

import itertools
import re

from byline_comparison.failure import Failure
from byline_comparison.formats.outline import Outline
from byline_comparison.formats.sentences import FINAL_STOP, words
from byline_comparison.languages import t
from byline_comparison.merge.edits import Edit, positioned, shortest_edits
from byline_comparison.merge.quotation import quotation
from byline_comparison.merge.rules.spelling import is_respelled

# Digits, and the small numbers that English, German and French write out.
NUMBER = re.compile(
    r"\w*\d\w*|zero|none|one|two|both|three|four|five|six|seven|eight|nine|ten|eleven|twelve|dozen|\w+teen"
    r"|(twen|thir|for|fif|six|seven|eigh|nine)ty|hundred|second|third|(four|fif|six|seven|eigh|nin|ten)th"
    r"|zwei|drei|vier|fünf|sechs|sieben|acht|neun|\w*zehn|elf|zwölf|zwanzig"
    r"|deux|trois|quatre|cinq|sept|huit|neuf|dix|onze|douze|treize|quatorze|quinze|seize|vingt",
    re.IGNORECASE)


def is_number(word: str) -> bool:
    return word.isnumeric() or bool(NUMBER.fullmatch(word))


class Side:
    """One text's edits to the words of the base."""

    def __init__(self, base: list[str], outline: Outline) -> None:
        self.base = base
        self.words = all_words(outline)
        self.edits = shortest_edits(base, self.words)
        # For each word, whether it is part of a sentence, and not of a list or a table.
        self.is_prose: list[bool] = []
        for paragraph in (*outline.paragraphs, *outline.notes):
            is_prose = not (paragraph.is_row or paragraph.depth) and bool(FINAL_STOP.search(paragraph.text))
            self.is_prose += [is_prose] * len(words(paragraph.text))

    def changed_numbers(self) -> set[tuple[int, str]]:
        """Pairs the index of each replaced word with each new number that may have replaced it."""
        found: set[tuple[int, str]] = set()
        for edit, indices in positioned(self.edits):
            new = set(self.words[indices.start:indices.stop]).difference(self.base[edit.start:edit.stop])
            found.update(itertools.product(range(edit.start, edit.stop), filter(is_number, new)))
        return found

    def may_change_a_count(self, shared: set[Edit], alike: dict[int, str]) -> bool:
        """Whether an edit of its own does more than correct a typo, or replace words in a sentence."""
        for edit, indices in positioned(self.edits):
            if edit in shared:
                continue
            replaced = range(edit.start, edit.stop)
            old = [alike.get(index, self.base[index]) for index in replaced]
            new = self.words[indices.start:indices.stop]
            is_prose = all(self.is_prose[indices.start:indices.stop])
            is_reworded = is_prose and len(old) == len(new) and not any(map(is_number, set(old) ^ set(new)))
            if not is_reworded and not is_respelled(old, new):
                return True
        return False


def all_words(outline: Outline) -> list[str]:
    return words(" ".join(paragraph.text for paragraph in (*outline.paragraphs, *outline.notes)))


def check_numbers(original: Outline, file: Outline, other: Outline) -> None:
    """`original` is the base without the edits that both made."""
    base = all_words(original)
    ours, theirs = Side(base, file), Side(base, other)
    alike = dict(sorted(ours.changed_numbers() & theirs.changed_numbers()))
    shared = set(ours.edits) & set(theirs.edits)
    if alike and all(side.may_change_a_count(shared, alike) for side in (ours, theirs)):
        index = min(alike)
        raise Failure(t(
            "both versions change “{old}” to “{new}”, "
            "and each also changes something that this number may count",
            {"old": quotation(base[index]), "new": quotation(alike[index])}))
