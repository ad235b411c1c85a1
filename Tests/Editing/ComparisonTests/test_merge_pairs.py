"""Merges seeded pairs with three edits a side, in six different paragraphs of twenty.

To count the outcomes of more pairs:

    /usr/bin/python3 -B Tests/Editing/ComparisonTests/test_merge_pairs.py PAIRS
"""

import itertools
import random
import sys
import textwrap

from test_merge import MergeTestCase, odt

SUBJECTS = ("The council", "Mayor Li", "She", "Residents", "A report", "Dr. Berg", "The police", "Workers")
WORDS = (
    "the the a and that with from was budget harbour voted against bridge school river winter said market "
    "closed opened station plans million Monday Oslo tax road delayed new repairs, however, costs year 40"
)
FORMATS = {
    "Markdown": "\n\n".join, "lines": "\n".join, "ODT": lambda texts: odt(*texts),
    "wrapped": lambda texts: "\n\n".join(textwrap.fill(text, 72) for text in texts),
}
PARAGRAPHS = 20


def sentence(generator):
    words = generator.choices(WORDS.split(), k=generator.randint(8, 18))
    return " ".join([generator.choice(SUBJECTS), *words]).rstrip(",") + "."


def edited(generator, sentences):
    """Half replace a word. The others add, cut or rewrite a sentence, or add or cut a paragraph."""
    index, new = generator.randrange(len(sentences)), sentence(generator)
    before, old, after = sentences[:index], sentences[index], sentences[index + 1:]
    words = old.split()
    words[generator.randrange(1, len(words) - 1)] = "changed"
    if generator.random() < 0.5:
        return [[*before, " ".join(words), *after]]
    return generator.choice((
        [[*before, old, new, *after]], [before + after], [[*before, new, *after]], [sentences, [new]], []))


def pair(seed, distance):
    """Returns the paragraphs of the base, of both sides, and of the right result."""
    generator = random.Random(seed)
    base = [[sentence(generator) for _ in range(generator.randint(1, 4))] for _ in range(PARAGRAPHS)]
    while True:
        places = generator.sample(range(PARAGRAPHS), 6)
        if all(abs(ours - theirs) >= distance for ours, theirs in itertools.product(places[:3], places[3:])):
            break
    edits = {place: edited(generator, base[place]) for place in places}
    return [
        [
            " ".join(sentences) for place, old in enumerate(base)
            for sentences in (edits[place] if place in chosen else [old]) if sentences
        ]
        for chosen in ([], places[:3], places[3:], places)
    ]


def shown_words(report, sides):
    """Returns the result's words with only these sides' changes."""
    return " ".join(
        run.text for paragraph in report.result for run in paragraph.runs
        if not run.sides or (run.change == "added") == (run.sides[0] in sides))


class PairTests(MergeTestCase):
    def count_merged(self, write, pairs, distance):
        count = 0
        for seed in range(pairs):
            versions = pair(seed, distance)
            report = self.merge(*map(write, versions[:3]))
            if not report.reason:
                count += 1
                for version, sides in zip(versions, ([], [0], [1], [0, 1]), strict=True):
                    self.assertEqual(shown_words(report, sides), " ".join(version), (seed, sides))
        return count

    def test_separate_edits_merge_and_the_marks_lead_back_to_each_text(self):
        for name, write in FORMATS.items():
            self.assertEqual(self.count_merged(write, pairs=5, distance=2), 5, name)


if __name__ == "__main__":
    case = PairTests()
    case.setUp()
    for name, write in FORMATS.items():
        anywhere, apart = (case.count_merged(write, int(sys.argv[1]), distance) for distance in (1, 2))
        print(f"{name}: {anywhere} merged; {apart} with a paragraph between the two sides' edits", flush=True)
    case.doCleanups()
