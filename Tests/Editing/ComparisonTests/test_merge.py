"""Tests the merge on plain text and on small ODT files that are written here."""

import io
import json
import pathlib
import random
import subprocess
import sys
import tempfile
import unittest
import zipfile
from unittest import mock

SOURCES = pathlib.Path(__file__).resolve().parents[3] / "Sources/Editing/Comparison"
sys.path.insert(0, str(SOURCES))

from byline_comparison.failure import Failure  # noqa: E402
from byline_comparison.merge import command as merge  # noqa: E402
from byline_comparison.merge.odt import body  # noqa: E402
from byline_comparison.merge.verify import verify  # noqa: E402

LABELS = ["the base", "Ada's text", "Grace's text"]
ODT = "application/vnd.oasis.opendocument.text"
NAMESPACES = " ".join(
    f'xmlns:{prefix}="urn:oasis:names:tc:opendocument:xmlns:{prefix}:1.0"'
    for prefix in ("office", "text", "table", "style", "draw", "fo", "xlink", "officeooo", "manifest"))
ENTANGLED = "too entangled"


def archive(members):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w", zipfile.ZIP_DEFLATED) as package:
        for name, content in members.items():
            package.writestr(name, content)
    return data.getvalue()


def odt(*blocks, automatic="", common="", header="", members=()):
    return archive({
        "content.xml": f"""<office:document-content {NAMESPACES}>
            <office:automatic-styles>{automatic}</office:automatic-styles>
            <office:body><office:text>{"".join(map(block, blocks))}</office:text></office:body>
            </office:document-content>""",
        "styles.xml": f"""<office:document-styles {NAMESPACES}><office:styles>{common}</office:styles>
            <office:master-styles><style:master-page style:name="Standard">
            <style:header>{block(header)}</style:header></style:master-page></office:master-styles>
            </office:document-styles>""",
        "META-INF/manifest.xml": f"""<manifest:manifest {NAMESPACES}>
            <manifest:file-entry manifest:full-path="/" manifest:media-type="{ODT}"/></manifest:manifest>""",
        "mimetype": ODT, **dict(members),
    })


def block(content):
    return content if content.startswith("<") else f"<text:p>{content}</text:p>"


def style(name, properties='fo:font-weight="bold"', family="text"):
    content = f"<style:text-properties {properties}/>"
    return f'<style:style style:name="{name}" style:family="{family}">{content}</style:style>'


def span(name, text):
    return f'<text:span text:style-name="{name}">{text}</text:span>'


def note(name, text):
    return f'<text:note text:id="{name}"><text:note-body>{block(text)}</text:note-body></text:note>'


def table(*rows, name="Table1", cell="<table:table-cell>"):
    columns = f'<table:table-column table:number-columns-repeated="{rows[0].count("|") + 1}"/>'
    cells = ("".join(f"{cell}{block(text)}</table:table-cell>" for text in row.split("|")) for row in rows)
    content = "".join(f"<table:table-row>{row}</table:table-row>" for row in cells)
    return f'<table:table table:name="{name}">{columns}{content}</table:table>'


def items(*texts, attributes=""):
    content = "".join(f"<text:list-item>{block(text)}</text:list-item>" for text in texts)
    return f"<text:list {attributes}>{content}</text:list>"


def picture(name):
    return f'<draw:frame draw:name="Image1"><draw:image xlink:href="Pictures/{name}"/></draw:frame>'


def member(data, name="content.xml"):
    return zipfile.ZipFile(io.BytesIO(data)).read(name).decode()


def encoded(content):
    return content.encode() if isinstance(content, str) else content


class MergeTestCase(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.folder = pathlib.Path(directory.name)
        self.paths = [self.folder / name for name in ("base", "file", "other")]
        self.output = self.folder / "merged"

    def write(self, *contents):
        self.output.unlink(missing_ok=True)
        for path, content in zip(self.paths, contents, strict=True):
            path.write_bytes(encoded(content))

    def merge(self, *contents):
        self.write(*contents)
        report = merge.merge(self.paths, LABELS, self.output)
        self.assertEqual(self.output.exists(), report.reason is None)
        return report

    def merged(self, *contents):
        report = self.merge(*contents)
        self.assertEqual((report.reason, report.overlaps), (None, []))
        return self.output.read_bytes()

    def assert_refused(self, base, file, other, reason="overlap"):
        for sides in ((file, other), (other, file)):
            self.assertRegex(self.merge(base, *sides).reason or "merged", reason)


class PlainTextTests(MergeTestCase):
    def assert_merges(self, base, file, other, expected):
        for sides in ((file, other), (other, file)):
            self.assertEqual(self.merged(base, *sides).decode(), expected)

    def test_neighbouring_lines_merge(self):
        self.assert_merges("a\nb\nc\n", "A\nb\nc\n", "a\nB\nc\n", "A\nB\nc\n")
        self.assert_merges("a\nb\nc\n", "a\nc\n", "A\nb\nC\n", "A\nC\n")
        self.assert_merges("a\n\nb\n", "a\n\nnew\n\nb\n", "A\n\nB\n", "A\n\nnew\n\nB\n")

    def test_separate_sentences_merge(self):
        self.assert_merges(
            "The cat sat down. A dog ran off.", "The cow sat down. A dog ran off.",
            "The cat sat down. A dog ran away. Rain fell.", "The cow sat down. A dog ran away. Rain fell.")
        self.assert_merges(*(f"{cat}が座る。{dog}が走る。" for cat, dog in ("猫犬", "牛犬", "猫馬", "牛馬")))

    def test_an_edit_that_both_made_is_taken_once(self):
        self.assert_merges("a\nb c\nd\n", "A\nb x c\nd\n", "a\nb x c\nD\n", "A\nb x c\nD\n")
        self.assert_merges("a\n", "b\n", "b\n", "b\n")

    def test_edits_to_one_sentence_overlap(self):
        wrapped = "Today the council of the town met and voted\nfor the one new bridge."
        for base in ("Today Prof. Li has one.", "Today the U.S. Army has one.", wrapped):
            self.assert_refused(base, base.replace("Today", "Then"), base.replace("one", "two"))

    def test_a_deletion_overlaps_an_edit(self):
        self.assert_refused("a\nb c d\ne\n", "a\ne\n", "a\nb c D\ne\n")
        self.assert_refused("a\nb\nc\nd\n", "a\nd\n", "a\nb\nnew\nc\nd\n")
        self.assert_refused("The cat sat down.", "Nothing like that.", "The cat sat down. It purred.")

    def test_two_insertions_at_one_place_overlap(self):
        self.assert_refused("a\n", "a\nb\n", "a\nc\n")
        self.assert_refused("a\n\nb\n", "a\nx\n\nb\n", "a\n\ny\n\nb\n")
        self.assert_refused("", "a", "b")

    def test_an_edit_among_equal_lines_overlaps(self):
        self.assert_refused("yes\nyes\nyes\n", "yes\nyes\n", "no\nyes\nyes\n")

    def test_a_moved_passage_is_neither_revived_nor_doubled(self):
        base, moved = "x y z\na\nb\nc\nd\n", "a\nb\nx y z\nc\nd\n"
        self.assert_refused(base, moved, "a\nb\nc\nd\n", ENTANGLED)
        self.assert_refused(base, moved, "a\nb\nc\nd\nx y z\n", ENTANGLED)

    def test_what_both_added_is_not_doubled(self):
        self.assert_refused("a\nb\n", "a\nnew\nb\n", "a\nnew\n", "same words")
        new = "The council has voted against it."
        self.assert_refused("So it began.", f"So it began. {new}", f"So it began.\n{new}", "same words")

    def test_an_addition_is_not_left_behind_by_a_split(self):
        base = "The cat sat down on the mat. A dog ran off."
        self.assert_refused(base, base.replace(". ", ".\n\n"), f"{base} Rain fell.", f"overlap|{ENTANGLED}")

    def test_the_file_keeps_its_form(self):
        for encoding in ("utf-8", "utf-16-le", "utf-16-be"):
            file, expected = (f"\ufeffÄ\r\n{line}".encode(encoding) for line in "bB")
            self.assertEqual(self.merged("a\nb\n", file, "a\nB\n"), expected)
        self.assertEqual(self.merged("a\nb\n", "A\nb\n", "a\r\nB".encode("utf-16")), b"A\nB\n")
        self.assertEqual(self.merged("a\nb\nc\n", "A\r\nb\nc\r\n", "a\nb\nc\nd\n"), b"A\r\nb\nc\r\nd\r\n")

    def test_utf_16_without_a_mark_is_refused(self):
        base, other = "a\nb\n", "A\nb\n"
        self.assert_refused(base, base.encode("utf-16-le"), other, "UTF-16 without a byte order mark")

    def test_random_edits_merge_rightly_or_not_at_all(self):
        outcomes = []
        for seed in range(30):
            generator = random.Random(seed)
            lines = [generator.choice((f"line {number} of text\n", "\n")) for number in range(12)]
            file, other, both = list(lines), list(lines), list(lines)
            places = generator.sample([index for index, line in enumerate(lines) if line.strip()], 2)
            for side, index in zip((file, other), places, strict=True):
                edits = ("", f"new {index}\n", f"{lines[index]}more {index}\n\n", f"so {lines[index]}")
                side[index] = both[index] = generator.choice(edits)
            # Without marked headings, these short lines would be taken for headings.
            *texts, expected = ("".join(["# A\n\n## B\n\n", *text]) for text in (lines, file, other, both))
            outcomes.append(self.merge(*texts).reason)
            self.assertTrue(outcomes[-1] or self.output.read_text() == expected, seed)
        self.assertGreater(outcomes.count(None), 26)


class OdtTests(MergeTestCase):
    def assert_merges(self, base, file, other, expected):
        expected = member(self.merged(expected, expected, expected)).partition("<office:body>")[2]
        for sides in ((file, other), (other, file)):
            self.assertEqual(member(self.merged(base, *sides)).partition("<office:body>")[2], expected)

    def test_automatic_styles_with_one_name_stay_apart(self):
        italic = 'fo:font-style="italic"'
        self.assert_merges(
            odt("a b", "c d"), odt(f"a {span('T1', 'b')}", "c d", automatic=style("T1")),
            odt("a b", f"c {span('T1', 'd')}", automatic=style("T1", italic)),
            odt(f"a {span('X', 'b')}", f"c {span('Y', 'd')}", automatic=style("X") + style("Y", italic)))

    def test_a_common_style_may_be_named_like_an_automatic_one(self):
        options = {"common": style("T1", family="paragraph"), "automatic": style("T1")}
        title = f'<text:p text:style-name="T1">{span("T1", "Title")}</text:p>'
        merged = self.merged(*(odt(title, *texts, **options) for texts in ("ab", "Ab", "aB")))
        self.assertRegex(member(merged), '<text:p text:style-name="T1"><text:span text:style-name="S')

    def test_noise_is_no_change(self):
        noisy = f"a {span('T1', 'b')}<text:soft-page-break/><text:s/>c"
        self.assert_merges(
            odt("a b c", "d"), odt(noisy, "D", automatic=style("T1", 'officeooo:rsid="1"')),
            odt("a B c", "d"), odt("a B c", "D"))
        pages = (f"Page <text:page-number>{number}</text:page-number>" for number in "123")
        merged = self.merged(*(odt(*text, header=next(pages)) for text in ("ab", "Ab", "aB")))
        self.assertIn("<text:page-number>2<", member(merged, "styles.xml"))

    def test_references_follow_their_notes(self):
        def reference(name, shown="page"):
            return f'see <text:note-ref text:ref-name="{name}" text:reference-format="{shown}"/>'

        base = f"b{note('n0', 'old')}"
        self.assert_merges(
            odt("a", base, "c"), odt(f"a{note('n0', 'new')}", f"b{note('n1', 'old')}", "c"),
            odt("a", base, reference("n0")),
            odt(f"a{note('x', 'new')}", f"b{note('y', 'old')}", reference("y")))
        self.assert_refused(odt(base, "c"), odt("b", "c"), odt(base, reference("n0")), "note.* broken")
        self.assert_refused(
            odt("a", base, "c"), odt(f"a{note('n1', 'new')}", base, "c"),
            odt("a", base, reference("n0", "text")), "out of date")

    def test_two_figures_do_not_get_one_number(self):
        figure = '<text:sequence text:name="Figure">1</text:sequence>'
        self.assert_refused(odt("a", "b"), odt(f"a{figure}", "b"), odt("a", f"b{figure}"), "out of date")

    def test_a_list_does_not_continue_one_that_is_new(self):
        first, new = items("one", attributes='xml:id="first"'), items("new")
        second = items("two", attributes='text:continue-numbering="true"')
        self.assert_merges(
            odt(first, "a", "b"), odt(first, "a", new, "b"), odt(first, "a", "b", second),
            odt(first, "a", new, "b", items("two", attributes='text:continue-list="first"')))

    def test_words_do_not_slip_into_a_tracked_change(self):
        record = '<text:changed-region text:id="c"><text:insertion/></text:changed-region>'
        tracked = odt(
            f"<text:tracked-changes>{record}</text:tracked-changes>",
            'It began early.<text:change-start text:change-id="c"/>',
            'New<text:change-end text:change-id="c"/>')
        self.assert_refused(odt("It began early."), tracked, odt("It began early. It rained."), "tracked")

    def test_cells_and_rows_merge(self):
        self.assert_merges(*(odt(table(row)) for row in ("||", "x||", "|y|", "x|y|")))
        self.assert_merges(
            odt(table("a|b", "c|d")), odt(table("a|b", "e|f", "c|d")), odt(table("a|b", "c|D")),
            odt(table("a|b", "e|f", "c|D")))

    def test_dependent_changes_to_a_table_overlap(self):
        self.assert_refused(odt(table("a|b")), odt(table("a|b|c")), odt(table("a|b", "d|e")))
        cell = '<table:table-cell table:formula="ooow:1">'
        self.assert_refused(*(odt(table(*rows, cell=cell)) for rows in ("ab", "Ab", "aB")))
        cell = '<table:table-cell table:number-rows-spanned="2">'
        self.assert_refused(*(odt(table(*rows, cell=cell)) for rows in ("ab", "Ab", "abc")))

    def test_a_list_is_not_left_empty(self):
        self.assert_refused(odt(items("a", "b")), odt(items("a")), odt(items("b")))

    def test_a_paragraphs_format_overlaps_its_words(self):
        self.assert_refused(odt("a b c"), odt("<text:h>a b c</text:h>"), odt("a b C"))

    def test_new_tables_get_different_names(self):
        merged = member(self.merged(odt("a"), odt(table("x"), "a"), odt("a", table("y"))))
        self.assertRegex(merged, 'name="Table1".*name="Table1_2"')

    def test_new_pictures_are_packed_and_listed(self):
        merged = self.merged(
            odt("a", "b"), odt(f"a{picture('x')}", "b", members={"Pictures/x": "X"}),
            odt("a", f"b{picture('y')}", members={"Pictures/y": "Y"}))
        first, *others = zipfile.ZipFile(io.BytesIO(merged)).infolist()
        self.assertEqual((first.filename, first.compress_type, first.extra), ("mimetype", 0, b""))
        self.assertEqual(member(merged, "Pictures/x") + member(merged, "Pictures/y"), "XY")
        manifest = member(merged, "META-INF/manifest.xml")
        self.assertEqual([entry.filename for entry in others if f'"{entry.filename}"' not in manifest], [
            "META-INF/manifest.xml"])

    def test_a_part_that_one_side_changed_is_taken(self):
        merged = self.merged(
            odt("a", members={"Object 1/data": "1"}), odt("A", members={"Object 1/data": "1"}),
            odt("a", header="News", common=style("Loud"), members={"Object 1/data": "2"}))
        self.assertEqual(member(merged, "Object 1/data"), "2")
        self.assertRegex(member(merged, "styles.xml"), "Loud.*News")

    def test_a_part_that_both_sides_changed_is_refused(self):
        self.assert_refused(*(odt("a", header=text) for text in "xyz"), "both versions changed the headers")
        self.assert_refused(*(odt("a", common=style("Loud", f'fo:color="{c}"')) for c in "xyz"), "“Loud”")
        self.assert_refused(*(odt("a", members={"Pictures/p": text}) for text in "xyz"), "a picture")
        self.assert_refused(*(odt("a", members={f"Object 1/{name}": ""}) for name in "xyz"), "“Object 1”")

    def test_what_one_side_removed_and_the_other_uses_is_refused(self):
        loud = {"common": style("Loud")}
        self.assert_refused(odt("a", **loud), odt("a"), odt(f"a{span('Loud', '!')}", **loud), "a style would")
        shown, options = f"a{picture('x')}", {"members": {"Pictures/x": "X"}}
        copy = f"b{picture('x').replace('Image1', 'Image2')}"
        self.assert_refused(odt(shown, "b", **options), odt("a", "b"), odt(shown, copy, **options), "picture")

    def test_a_faulty_merge_is_not_offered(self):
        texts = [odt(f"The {cat} sat down. A {dog} ran off.") for cat, dog in ("ab", "Ab", "aB")]
        with mock.patch.object(body, "merge_paragraph", lambda base, file, other: file):
            self.assert_refused(*texts, ENTANGLED)


class VerificationTests(unittest.TestCase):
    def test_only_the_right_result_passes(self):
        sides = "abcdefgh", "aXbcdefgh", "abcdeYgh"
        verify(*sides, "aXbcdeYgh")
        for wrong in ("aXbcdefgh", "aXbcdefYgh", "aXXbcdeYgh", "abXcdeYgh", "aXbcdeYhg", "aXcdeYgh"):
            self.assertRaises(Failure, verify, *sides, wrong)


class ProgramTests(MergeTestCase):
    def run_program(self, *contents, options=()):
        self.write(*contents)
        texts = [argument for pair in zip(self.paths, LABELS, strict=True) for argument in pair]
        command = [sys.executable, "-I", "-B", SOURCES, "merge", *options, "--output", self.output]
        result = subprocess.run([*command, "--", *texts], capture_output=True)
        report = json.loads(result.stdout)
        self.assertEqual((result.returncode, result.stderr), (not report["mergeable"], b""))
        self.assertEqual(self.output.exists(), report["mergeable"])
        self.assertEqual([path.read_bytes() for path in self.paths], list(map(encoded, contents)))
        return report

    def test_a_merge_shows_both_authors_changes(self):
        report = self.run_program("a\nb\n", "A\nb\n", "a\nB\n", options=["--color"])
        self.assertEqual([side["label"] for side in report["changes"]], LABELS[1:])
        self.assertEqual([run["text"] for run in report["changes"][1]["paragraphs"][0]["runs"]], ["b", "B"])
        self.assertIn("(A)\x1b[0m in Ada's text\n", report["preview"])
        self.assertIn("! \x1b[36m[-a-]{+A+}(A)", report["preview"])
        added = {"change": "added", "text": "B", "joined": False, "sides": [1]}
        self.assertEqual(report["result"][1]["runs"][1], added)
        self.assertEqual(
            report["summary"], "Ada's text: removed “a”, added “A”\nGrace's text: removed “b”, added “B”")

    def test_every_overlap_is_quoted(self):
        report = self.run_program(*(f"It began early. We saw {n} cats.\n\nThe \x1bend {n}\n" for n in "123"))
        self.assertEqual(report["overlaps"], ["We saw 1 cats.", "The <U+001B>end 1"])
        self.assertIn("“We saw 1 cats.”", report["preview"])

    def test_the_summary_is_short(self):
        report = self.merge("a\nb\n", "x " * 999 + "\nb\n", "a\n" + "y " * 999)
        self.assertLessEqual(len(report.summary()), 400)

    def test_unusable_texts_are_refused(self):
        manifest = {"META-INF/manifest.xml": "<manifest:encryption-data/>"}
        for content, reason in (
            (archive({"word/document.xml": "<w:document/>"}), "not DOCX$"), (b"%PDF-1.7", "not plain text"),
            (odt("a")[:-30], "^cannot read the base: it is damaged$"),
            (odt("<undeclared:p>a</undeclared:p>"), "^cannot read the base: it is damaged$"),
            (odt("a", members=manifest), "encrypted$"),
            (odt("<text:span>" * 2000 + "</text:span>" * 2000), "nested too deeply"),
            ("a" * 4_000_001, "too large"),
            (odt("a", members={"META-INF/documentsignatures.xml": ""}), "signed$"),
        ):
            self.assertRegex(self.merge(content, content, content).reason, reason)
        self.assert_refused("a", odt("a"), "b", "same format")

    def test_a_manifest_may_have_a_document_type_but_no_entities(self):
        def texts(doctype):
            manifest = {"META-INF/manifest.xml": doctype + member(odt(), "META-INF/manifest.xml")}
            return [odt(*blocks, members=manifest) for blocks in ("ab", "Ab", "aB")]

        self.assertRegex(member(self.merged(*texts('<!DOCTYPE m SYSTEM "Manifest.dtd">'))), ">A<.*>B<")
        self.assert_refused(*texts('<!DOCTYPE m [<!ENTITY a "b">]>'), "damaged")

    def test_a_slow_merge_ends(self):
        with mock.patch.object(merge, "merge_texts", merge.time_out):
            self.assert_refused("a", "a", "b", "more than 60 seconds")

    def test_the_output_must_be_a_new_place(self):
        self.write("a", "a", "b")
        self.assertIn("overwrite", merge.merge(self.paths, LABELS, self.paths[1]).reason)
        self.assertIn("cannot be written", merge.merge(self.paths, LABELS, self.output / "x").reason)


if __name__ == "__main__":
    unittest.main()
