"""Splits text into words, and finds the differences between two sequences."""

import difflib
import itertools
import operator
import re
import subprocess
import tempfile
import unicodedata
from collections.abc import Iterable

from byline_comparison.failure import USE_COMPARE, Failure
from byline_comparison.languages import t

# Up to this product of two lengths, difflib is faster than starting diff.
MAX_DIFFLIB_PAIRS = 20_000
# Thai, Lao, Tibetan, Myanmar, Khmer, the Tai scripts, Balinese, Javanese, Chinese, Japanese and Yi.
UNSPACED = (
    "\u0e00-\u109f\u1780-\u17ff\u1950-\u19ff\u1a20-\u1aaf\u1b00-\u1b7f\u2e80-\u2fff\u3001-\u312f"
    "\u3190-\ua4cf\ua980-\ua9ff\uaa60-\uaadf\uf900-\ufaff\ufe30-\ufe4f\uff00-\uff9f"
    "\U0001b000-\U0001b16f\U00020000-\U0003ffff")
PIECE = re.compile(rf"[{UNSPACED}]|[^\s{UNSPACED}]+")


def word_spans(text: str) -> list[tuple[int, int]]:
    """In a script without spaces, each character with its combining marks counts as a word."""
    spans: list[tuple[int, int]] = []
    for piece in PIECE.finditer(text):
        start, end = piece.span()
        if spans and spans[-1][1] == start:
            while start < end and unicodedata.category(text[start]).startswith("M"):
                start += 1
            spans[-1] = (spans[-1][0], start)
        if start < end:
            spans.append((start, end))
    return spans


def common_length(old: Iterable[str], new: Iterable[str]) -> int:
    return sum(itertools.takewhile(bool, map(operator.eq, old, new)))


def differences(old: list[str], new: list[str]) -> list[tuple[slice, slice]]:
    """Returns each range of `old` that was replaced, with its replacement in `new`. Either may be empty."""
    if len(old) * len(new) <= MAX_DIFFLIB_PAIRS:
        edits = difflib.SequenceMatcher(None, old, new, autojunk=False).get_opcodes()
        return [(slice(*edit[1:3]), slice(*edit[3:])) for edit in edits if edit[0] != "equal"]
    # diff also skips the equal beginning and end. If the rest has nothing in common, its answer is known.
    head = common_length(old, new)
    tail = common_length(reversed(old[head:]), reversed(new[head:]))
    removed, added = slice(head, len(old) - tail), slice(head, len(new) - tail)
    if set(old[removed]).isdisjoint(new[added]):
        return [] if old == new else [(removed, added)]
    with tempfile.NamedTemporaryFile(prefix="byline-diff-") as file:
        lines = [("\n".join(items) + "\n").encode(errors="surrogatepass") for items in (old, new)]
        file.write(lines[0])
        file.flush()
        formats = [f"--{group}-group-format=%de %dl %dE %dL\n" for group in ("old", "new", "changed")]
        command = ["/usr/bin/diff", "--text", "--speed-large-files", "--unchanged-group-format=", *formats]
        result = subprocess.run([*command, file.name, "-"], input=lines[1], capture_output=True)
    if result.returncode not in (0, 1):
        message = result.stderr.decode(errors="replace").strip()
        raise Failure(t("the program diff failed"), command=USE_COMPARE, detail=message)
    bounds = [list(map(int, line.split())) for line in result.stdout.splitlines()]
    return [(slice(*edit[:2]), slice(*edit[2:])) for edit in bounds]
