"""Merges seeded random pairs of edits that Writer makes and saves.

Writer also makes both sides' edits in one document. A merge is wrong if Writer reads anything else from
the result, or if the edits overlap. To try more pairs and print the counts:

    /usr/bin/python3 -B Tests/Editing/ComparisonTests/office/test_merge_writer.py --pairs 200 [--first-seed N]

These edits lie close together. With --scattered, each side makes three, in different paragraphs of a
longer article. With --foreign, the base has markup that Writer rewrites. With --time instead,
it prints how long the merge of an article of 5,000 words takes.
"""

import argparse
import contextlib
import importlib.util
import json
import pathlib
import random
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
import zipfile
from collections import Counter

PROGRAM = pathlib.Path(__file__).resolve().parents[4] / "Sources/Editing/Comparison"
HAS_WRITER = bool(shutil.which("lowriter", path="/usr/bin") and importlib.util.find_spec("uno"))
PAIRS_PER_ARTICLE = 10
# One pair in this many overlaps.
OVERLAP_PERIOD = 5

if HAS_WRITER:
    import writer_edits
    from headless_writer import Writer


def merge(folder, environment=None):
    (folder / "merged").unlink(missing_ok=True)
    texts = [argument for name in ("base", "file", "other") for argument in (folder / name, name)]
    command = [sys.executable, "-I", "-B", PROGRAM, "merge", "--output", folder / "merged", "--", *texts]
    return json.loads(subprocess.run(command, stdout=subprocess.PIPE, env=environment, timeout=120).stdout)


def write_base(writer, seed, paragraphs=3):
    """Writer's second save differs from its first, so every other article is saved twice."""
    base = writer.scratch / "base"
    with writer.document(target=base) as document:
        spots = writer_edits.write_article(writer, document, random.Random(seed), paragraphs)
    if seed % 2:
        with writer.document(base, base):
            pass
    return spots


def make_foreign(path):
    """Leaves out attributes and settings that Writer adds at its first save, as other programs do."""
    with zipfile.ZipFile(path) as archive:
        members = {name: archive.read(name) for name in archive.namelist() if name != "settings.xml"}
    optional = rb' (text:style-name="(Text_20_body|Table_20_Contents)"|office:value-type="string")'
    members["content.xml"] = re.sub(optional, b"", members["content.xml"])
    members["meta.xml"] = members["meta.xml"].replace(b"LibreOffice", b"Other")
    manifest = "META-INF/manifest.xml"
    members[manifest] = re.sub(b"<[^<]*settings.xml[^>]*>", b"", members[manifest])
    with zipfile.ZipFile(path, "w") as archive:
        for name, content in members.items():
            archive.writestr(name, content)


def save_edits(writer, name, edits):
    with writer.document(writer.scratch / "base", writer.scratch / name) as document:
        writer_edits.apply(writer, document, edits)
    return writer.scratch / name


def try_pair(writer, file, other, overlaps):
    """Returns "merged", "refused" or "wrong", and the reason for a refusal."""
    save_edits(writer, "file", file)
    save_edits(writer, "other", other)
    report = merge(writer.scratch)
    if not report["mergeable"]:
        return "refused", report["reason"]
    merged = writer.read(writer.scratch / "merged")
    is_right = not overlaps and merged == writer.read(save_edits(writer, "expected", file + other))
    return "merged" if is_right else "wrong", ""


def try_seeds(writer, seeds, scattered=False, foreign=False):
    """Counts the outcomes, and prints the pairs that did not end as they should."""
    counts, spots = Counter(), None
    separate = writer_edits.scattered_edits if scattered else writer_edits.separate_edits
    for seed in seeds:
        if not spots or seed % PAIRS_PER_ARTICLE == 0:
            spots = write_base(writer, seed // PAIRS_PER_ARTICLE, 15 if scattered else 3)
            if foreign:
                make_foreign(writer.scratch / "base")
        overlaps = seed % OVERLAP_PERIOD == 0
        choose = writer_edits.overlapping_edits if overlaps else separate
        sides = choose(random.Random(seed), spots)
        outcome, reason = try_pair(writer, *sides, overlaps)
        counts["overlapping" if overlaps else "separate", outcome] += 1
        if outcome != ("refused" if overlaps else "merged"):
            edits = [[f"{action} {at.paragraph}.{at.index}" for action, at, _ in side] for side in sides]
            print(f"seed {seed}: {outcome} {edits} {reason}", flush=True)
    return counts


@unittest.skipUnless(HAS_WRITER, "needs LibreOffice Writer and python3-uno, which scripts/test installs")
class WriterMergeTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        stack = contextlib.ExitStack()
        cls.addClassCleanup(stack.close)
        scratch = stack.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))
        cls.writer = stack.enter_context(Writer(pathlib.Path(scratch)))

    def test_random_pairs(self):
        counts = try_seeds(self.writer, range(4))
        self.assertEqual(counts, {("separate", "merged"): 3, ("overlapping", "refused"): 1})

    def test_a_base_from_another_program_needs_writer(self):
        spots = [spot for spot in write_base(self.writer, seed=0) if spot.kind == "text"]
        make_foreign(self.writer.scratch / "base")
        file = [writer_edits.Edit("format_paragraph", spots[0], 1)]
        other = [writer_edits.Edit("delete_paragraph", spots[-1], 2)]
        self.assertEqual(try_pair(self.writer, file, other, overlaps=False), ("merged", ""))
        self.assertFalse(merge(self.writer.scratch, {"PATH": "/nonexistent"})["mergeable"])

    def test_both_sides_make_every_kind_of_addition(self):
        spots = write_base(self.writer, seed=0, paragraphs=12)
        places = [spot for spot in spots if spot.kind == "text" and spot.index == 0]
        actions = (
            "add_table", "add_list", "add_footnote", "add_comment", "add_picture", "format_word",
            "track_change")
        edits = [
            writer_edits.Edit(actions[index // 2], spot, index) for index, spot in enumerate(places[:14])]
        self.assertEqual(try_pair(self.writer, edits[::2], edits[1::2], overlaps=False), ("merged", ""))


def print_counts(counts):
    for kind in ("separate", "overlapping"):
        print(f"{kind}:", ", ".join(f"{counts[kind, end]} {end}" for end in ("merged", "refused", "wrong")))
    return not any(outcome == "wrong" for _, outcome in counts)


def print_time(writer):
    spots = write_base(writer, seed=1, paragraphs=190)
    for name, edited in (("file", spots[10::60]), ("other", spots[11::60])):
        save_edits(writer, name, [writer_edits.Edit("replace_word", spot, spot.paragraph) for spot in edited])
    seconds = []
    for _ in range(5):
        start = time.monotonic()
        report = merge(writer.scratch)
        seconds.append(time.monotonic() - start)
    words = sum(len(spot.sentence.split()) for spot in spots)
    print(f"{words} words, {len(edited)} edits a side: median of 5 runs {sorted(seconds)[2]:.2f} s")
    return report["mergeable"]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--pairs", type=int, default=200)
    parser.add_argument("--first-seed", type=int, default=0)
    for flag in ("--time", "--scattered", "--foreign"):
        parser.add_argument(flag, action="store_true")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with tempfile.TemporaryDirectory() as scratch, Writer(pathlib.Path(scratch)) as writer:
        if options.time:
            return print_time(writer)
        seeds = range(options.first_seed, options.first_seed + options.pairs)
        return print_counts(try_seeds(writer, seeds, options.scattered, options.foreign))


if __name__ == "__main__":
    sys.exit(0 if main() else 1)
