"""Merges tables in which Ada has changed every row, and Grace one."""

import itertools
import random
from collections import Counter
from unittest import mock

from test_merge import MergeTestCase, odt, table

# isort: split
from byline_comparison.formats.texts import text_of
from byline_comparison.merge import edits

PARTIES = ("Green", "Labour", "Liberal", "Farmers", "Pirate", "Centre", "Left", "Right", "Coast", "Seniors")


def results(count, parties=PARTIES):
    return [[f"W{row}", f"Name{row}", parties[row % len(parties)], str(10_000 + row)] for row in range(count)]


def recounted(rows):
    return [[*row[:3], str(int(row[3]) + 50_000)] for row in rows]


def corrected(rows, ward):
    return [[row[0], "Berg", *row[2:]] if row[0] == ward else row for row in rows]


def csv(rows):
    return "ward,candidate,party,votes\n" + "".join(",".join(row) + "\n" for row in rows)


def pairs_of_all_scores(old, new):
    """The definition of `revised_pairs`, without an index."""
    scores = [[edits.similarity(before, after) for after in new] for before in old]
    pairs = [
        (row, column) for row, candidates in enumerate(scores) for column, score in enumerate(candidates)
        if score >= edits.MIN_SIMILARITY and sum(rival >= score for rival in candidates) == 1
        and sum(rivals[column] >= score for rivals in scores) == 1]
    return pairs if all(first[1] < second[1] for first, second in itertools.pairwise(pairs)) else []


class SizeTests(MergeTestCase):
    def assert_same_text(self, merged, expected):
        self.assertEqual(text_of(merged, "").document, text_of(expected, "").document)

    def assert_name_is_corrected(self, base, file, ward):
        merged = self.merged(csv(base), csv(file), csv(corrected(base, ward)))
        self.assertEqual(merged.decode(), csv(corrected(file, ward)))

    def test_a_name_is_corrected_among_new_counts(self):
        for base in (results(201, ["Green"]), results(2000)):
            self.assert_name_is_corrected(base, recounted(base), "W150")

    def test_a_name_is_corrected_among_new_counts_in_an_odt(self):
        base = results(201)
        versions = base, recounted(base), corrected(base, "W150"), corrected(recounted(base), "W150")
        *texts, expected = (odt(table(*map("|".join, rows))) for rows in versions)
        self.assert_same_text(self.merged(*texts), expected)

    def test_an_edit_follows_its_row_past_rows_that_resemble_it(self):
        base = results(300)
        lookalikes = [[f"X{row[0]}", *row[1:]] for row in recounted(base)]
        self.assert_name_is_corrected(base, lookalikes + recounted(base), "W150")

    def test_an_edit_to_a_moved_row_does_not_land_in_the_row_that_took_its_place(self):
        base = results(300)
        file = recounted(base)
        file.append(file[20])
        file[20] = ["W999", *file[20][1:]]
        self.assert_refused(csv(base), csv(file), csv(corrected(base, "W20")))

    def test_a_refusal_past_the_limit_names_the_size(self):
        base = results(2000, ["Green"])
        self.assert_refused(
            csv(base), csv(recounted(base)), csv(corrected(base, "W150")), "changes 2000 consecutive rows")

    def test_a_range_past_the_limit_does_not_affect_edits_outside_it(self):
        base = results(1502, ["Green"])
        file = recounted(base[:1500]) + base[1500:]
        self.assert_name_is_corrected(base, file, "W1501")
        other = [*base[:1501], ["W1501", "Borg", *base[1501][2:]]]
        self.assert_refused(csv(base), csv(corrected(file, "W1501")), csv(other), "overlap")

    @mock.patch.multiple(edits, MAX_PAIRS=9, MAX_STEPS=0)
    def test_a_renamed_row_is_not_missed_in_tables_that_are_too_large_together(self):
        def tables(rows):
            lines = list(map("|".join, rows))
            return odt(table("a|b|c|d", *lines[:3]), "Text.", table("e|f|g|h", *lines[3:], name="Table2"))

        base = results(6)
        file, other = recounted(base), corrected(base, "W1")
        self.assert_same_text(self.merged(*map(tables, (base, file, other))), tables(corrected(file, "W1")))
        file[1][0] = "Harbour"
        self.assert_refused(*map(tables, (base, file, other)), "changes 6 consecutive rows")

    @mock.patch.multiple(edits, MAX_PAIRS=9, MAX_STEPS=0)
    def test_a_refusal_names_the_size_of_a_range_of_sentences(self):
        def texts(count):
            base = "".join(f"The ward W{row}\nhas counted its votes.\n\n" for row in range(count))
            return base, base.replace("counted", "checked"), base.replace("ward W1", "town W1")

        self.assert_refused(*texts(3), "overlap")
        self.assert_refused(*texts(4), "changes 4 consecutive")

    def test_the_index_finds_the_same_pairs_as_scoring_all(self):
        generator = random.Random(0)

        def units():
            lengths = generator.choices(range(6), k=generator.randrange(7))
            return [Counter(generator.choices("abcdefgh", k=length)) for length in lengths]

        for _ in range(1000):
            old, new = units(), units()
            self.assertEqual(edits.revised_pairs(old, new), pairs_of_all_scores(old, new), (old, new))
