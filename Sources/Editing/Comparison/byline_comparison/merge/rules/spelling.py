"""Tells a corrected typo from another word, without a dictionary."""

import os.path
import unicodedata

# One letter often turns a shorter word into another: "Iran" and "Iraq", or "now" and "not".
MIN_LETTERS = 5


def folded(word: str) -> str:
    letters = unicodedata.normalize("NFD", word.casefold())
    return "".join(letter for letter in letters if not "\u0300" <= letter <= "\u036f")


def is_typo(old: str, new: str) -> bool:
    """Whether two words differ only in case and accents, in one letter, or in the order of two.

    The first letter must stay, because of pairs such as "hired" and "fired".
    """
    old, new = folded(old), folded(new)
    if old == new:
        return True
    start = len(os.path.commonprefix([old, new]))
    if start == 0 or not (old + new).isalpha():
        return False
    before, after = old[start:], new[start:]
    if before == after[1::-1] + after[2:]:
        return True
    differs_in_one_letter = before[1:] in (after, after[1:]) or before == after[1:]
    return differs_in_one_letter and max(len(old), len(new)) >= MIN_LETTERS


def is_respelled(old: list[str], new: list[str]) -> bool:
    """Whether two phrases differ at most in typos and spaces."""
    if len(old) == len(new):
        return all(map(is_typo, old, new))
    return folded("".join(old)) == folded("".join(new))
