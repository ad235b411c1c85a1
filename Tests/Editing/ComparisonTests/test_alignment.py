"""Checks the shortcut that spares a long comparison the program diff."""

import pathlib
import random
import subprocess
import sys
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "Sources/Editing/Comparison"))

from byline_comparison.diff.alignment import differences
from byline_comparison.merge.edits import run_diffutils


def differences_by_diff(old, new):
    formats = [f"--{group}-group-format=%de %dl %dE %dL\n" for group in ("old", "new", "changed")]
    lines, _ = run_diffutils(["diff", "--speed-large-files", "--unchanged-group-format=", *formats], old, new)
    bounds = [list(map(int, line.split())) for line in lines]
    return [(slice(*edit[:2]), slice(*edit[2:])) for edit in bounds]


class AlignmentTests(unittest.TestCase):
    def test_one_replacement_starts_no_program(self):
        old = list(map(str, range(200)))
        with mock.patch.object(subprocess, "run", side_effect=AssertionError):
            self.assertEqual(differences(old, [*old[:5], "a", "b", *old[6:]]), [(slice(5, 6), slice(5, 7))])
            self.assertEqual(differences(old, old), [])

    def test_an_edit_among_repeated_words_is_placed_as_diff_places_it(self):
        generator = random.Random(0)
        for _ in range(100):
            old = generator.choices("aab", k=200)
            start = generator.choice((0, 199, 200, generator.randrange(200)))
            new = list(old)
            new[start:start + generator.randrange(4)] = generator.choices("abc", k=generator.randrange(4))
            self.assertEqual(differences(old, new), differences_by_diff(old, new))
