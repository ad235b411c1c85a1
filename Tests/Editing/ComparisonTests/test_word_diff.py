"""Runs the comparison as `byline diff` does, on files without an extension."""

import io
import json
import pathlib
import random
import struct
import subprocess
import sys
import tempfile
import unittest
import zipfile

PROGRAM = pathlib.Path(__file__).resolve().parents[3] / "Sources/Editing/Comparison"

ODT = "application/vnd.oasis.opendocument.text"


def archive(members):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w", zipfile.ZIP_DEFLATED) as package:
        for name, content in members.items():
            package.writestr(name, content)
    return data.getvalue()


def odt(body, styles="<styles/>"):
    return archive({"mimetype": ODT, "styles.xml": styles, "content.xml": f"<text>{body}</text>"})


def docx(body, **parts):
    parts["document"] = f"<w:document>{body}</w:document>"
    return archive({f"word/{name}.xml": content for name, content in parts.items()})


def word_paragraph(text):
    return f"<w:p><w:r><w:t>{text}</w:t></w:r></w:p>"


def run_program(*arguments):
    command = [sys.executable, "-I", "-B", PROGRAM, "diff", *arguments]
    return subprocess.run(command, capture_output=True, encoding="utf-8")


def diff(old, new, *options):
    with tempfile.TemporaryDirectory() as scratch:
        paths = [pathlib.Path(scratch, name) for name in ("old", "new")]
        for path, content in zip(paths, (old, new), strict=True):
            path.write_bytes(content.encode() if isinstance(content, str) else content)
        return run_program(*options, "--", paths[0], "Ada's text", paths[1], "Grace's text")


class WordDiffTests(unittest.TestCase):
    def assert_changes(self, old, new, *expected):
        result = diff(old, new)
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        legend = ["[-only in Ada's text-]", "{+only in Grace's text+}"]
        self.assertEqual(list(filter(None, result.stdout.splitlines())), [*legend, *expected])

    def assert_same(self, old, new):
        result = diff(old, new)
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        self.assertIn("The words are the same", result.stdout)

    def assert_others(self, old, new, *expected, changes_words=False):
        report = json.loads(diff(old, new, "--json").stdout)
        self.assertEqual(
            (report["same"], report["otherDifferences"], bool(report["paragraphs"])),
            (False, list(expected), changes_words))

    def assert_refused(self, content, cause):
        result = diff(content, content)
        self.assertEqual((result.returncode, result.stderr), (1, ""))
        failure = json.loads(result.stdout)
        self.assertRegex(failure["error"], f"^cannot compare Ada's text: it is {cause}.*; .*$")
        self.assertRegex(failure["editorText"], f"^Byline cannot compare Ada's text. It is {cause}[^`;]*[.]$")

    def test_only_changed_paragraphs_are_shown(self):
        self.assert_changes("Top\n\nA red car.\nEnd", "Top\n\nA big car.\nEnd", "3: A [-red-]{+big+} car.")

    def test_changes_stay_in_their_paragraphs(self):
        self.assert_changes("a x\ny b", "a X\nY b", "1: a [-x-]{+X+}", "2: [-y-]{+Y+} b")
        self.assert_changes("gone\na b", "a\nnew", "1: [-gone-]", "1: a [-b-]", "2: {+new+}")
        self.assert_changes("", "one\ntwo", "1: {+one+}", "2: {+two+}")

    def test_long_context_is_shortened(self):
        self.assert_changes("w " * 99, "w " * 99 + "x", f"1: {'w ' * 20}[...] {'w ' * 20}{{+x+}}")

    def test_encodings_and_line_breaks_are_named_but_change_no_word(self):
        for encoding in ("utf-8", "utf-16-le", "utf-16-be"):
            with self.subTest(encoding):
                self.assert_others("Café au\nlait", "\ufeffCafé au\nlait".encode(encoding), "the encoding")
        self.assert_others("a\nb\n", "a\r\nb\r\n", "line ends")
        self.assert_others("Café au\nlait", "Café\nau  lait", "spaces or line breaks")
        self.assert_same("Café", "Cafe\u0301")

    def test_undecodable_bytes_still_differ(self):
        self.assertIn(r"1: [-\x81-]{+\x8d+}", diff(b"\x81", b"\x8d").stdout)

    def test_a_pasted_windows_line_is_named_and_leaves_utf_8_readable(self):
        for mark, end in (("", "\n"), ("\ufeff", "\r\n"), ("", "\r")):
            old = f"{mark}Fähre{end}{end}Köln".encode()
            output = diff(old, old + f" Grüße{end}Öl".encode("cp1252")).stdout
            self.assertIn(r"3: Köln {+Gr\xfc\xdfe+}", output)
            self.assertRegex(output, "Line 3 of Grace's text .* not UTF-8.* Save the file as UTF-8")
            self.assertNotIn("of Ada's text", output)

    def test_no_encoding_is_guessed(self):
        report = json.loads(diff("Café", "Café".encode("cp1252"), "--json").stdout)
        self.assertEqual([run["text"] for run in report["paragraphs"][0]["runs"]], ["Café", r"Caf\xe9"])
        self.assertEqual(report["otherDifferences"], ["the encoding"])

    def test_the_refusal_of_nul_bytes_names_utf_16_without_a_mark(self):
        for content in (b"\x89PNG\r\n\x1a\n\0\0\0", "Café".encode("utf-16-le"), "Café".encode("utf-16-be")):
            result = diff(content, "Café")
            self.assertEqual(result.returncode, 1)
            self.assertRegex(result.stdout, "NUL bytes.* UTF-16 without a byte order mark; .* as UTF-8")

    def test_scripts_without_spaces_are_marked_by_character(self):
        self.assert_changes("同意 plan A。", "不同意 plan B。", "1: {+不+}同意 plan [-A-]{+B+}。")
        self.assert_changes("今日は晴れです", "今日は雨です", "1: 今日は[-晴れ-]{+雨+}です")
        self.assert_changes("ไม่ดี", "ไม้ดี", "1: ไ[-ม่-]{+ม้+}ดี")
        self.assert_changes("字" * 99, "字" * 99 + "。", f"1: {'字' * 20} [...] {'字' * 20}{{+。+}}")

    def test_a_warning_replaces_the_verdict_and_follows_changed_words(self):
        for word in ("a", "b"):
            output = diff(odt("<text:p>a</text:p>"), odt(f"<text:p>{word}<x:new/></text:p>")).stdout
            self.assertIn("does not show:\n- the element x:new\n", output)
            self.assertNotIn("are the same", output)

    def test_unknown_members_count(self):
        members = {"mimetype": ODT, "content.xml": "<text/>"}
        self.assert_others(archive(members), archive({**members, "extra\n": "1"}), "the part extra<U+000A>")
        self.assert_same(archive(members), archive({**members, "Thumbnails/thumbnail.png": "1"}))

    def test_what_merely_moves_counts(self):
        def paragraph(text):
            note = "<text:note><text:p>note</text:p></text:note>"
            return odt(f"<text:p>{text.replace('*', note)}</text:p>")

        bold = '<text:span text:class-names="Bold">{}</text:span>'.format
        self.assert_others(paragraph("a* b"), paragraph("a b*"), "a footnote's place")
        self.assert_others(paragraph(f"{bold('a')} a a"), paragraph(f"a {bold('a')} a"), "formatting")
        self.assert_others(paragraph("1*23"), paragraph("12*3"), "spaces or line breaks")

    def test_typing_plain_text_gives_no_warning(self):
        for new in ("a b\n\nx\n\nc\n", "x\n\na b\n\nc\n", "a b\n\nc\nx", "ab\n\nc\n", "c\n"):
            self.assert_others("a b\n\nc\n", new, changes_words=True)

    def test_control_characters_are_escaped(self):
        self.assert_changes("", "\x1b[2J\x9b\u202e", "1: {+<U+001B>[2J<U+009B><U+202E>+}")

    def test_color_keeps_the_brackets(self):
        self.assertIn("\x1b[31m[-a-]\x1b[0m\x1b[32m{+b+}\x1b[0m", diff("a", "b", "--color").stdout)

    def test_json_reproduces_both_texts(self):
        # Short texts go through difflib, and long ones through diff.
        for length in (30, 3000):
            generator = random.Random(length)
            old, new = (" ".join(generator.choices("abcdefg", k=length)) for _ in range(2))
            report = json.loads(diff(old, new, "--json").stdout)
            self.assertFalse(report["same"])
            runs = report["paragraphs"][0]["runs"]
            for text, absent in ((old, "added"), (new, "removed")):
                self.assertEqual(" ".join(run["text"] for run in runs if run["change"] != absent), text)

    def test_one_change_is_found_in_a_book(self):
        book = "".join(f"This is line {number}.\n" for number in range(1, 20_000))
        self.assert_changes(book, book.replace("line 777.", "777."), "777: This is [-line-] 777.")

    def test_tables_footnotes_and_headers_are_compared(self):
        def as_odt(word):
            text = f"<text:p>{word}</text:p>"
            note = f"<text:note><text:note-citation>1</text:note-citation>{text}</text:note>"
            cells = f"<table:table-cell/><table:table-cell>{text}</table:table-cell>"
            body = f"<text:h>Title{note}</text:h><table:table-row>{cells}</table:table-row>"
            return odt(body, f"<style:header>{text}</style:header>")

        def as_docx(word):
            text = word_paragraph(word)
            return docx(
                f"{word_paragraph('Title')}<w:tr><w:tc/><w:tc>{text}</w:tc></w:tr>",
                footnotes=f"<w:footnotes>{text}</w:footnotes>", header1=f"<w:hdr>{text}</w:hdr>")

        for document in (as_odt, as_docx):
            self.assert_changes(
                document("a"), document("b"), "2: | | [-a-]{+b+}",
                "Footnotes and endnotes", "1: [-a-]{+b+}", "Headers", "1: [-a-]{+b+}")
        self.assert_others(as_odt("a"), as_docx("a"), "the file format (ODT and DOCX)")

    def test_formatting_and_tracked_deletions_are_not_words(self):
        self.assert_others("one two", odt(
            "<text:tracked-changes><text:p>old</text:p></text:tracked-changes>"
            "<text:p>o<text:span>ne</text:span><text:s/>two</text:p>"),
            "the file format (plain text and ODT)")
        self.assert_others("one two", docx(
            "<w:p><w:t>o</w:t><w:del><w:tab/><w:delText>old</w:delText></w:del><w:t>ne</w:t><w:br/>"
            "<w:instrText>PAGE</w:instrText><w:ins><w:t>two</w:t></w:ins></w:p>"),
            "the file format (plain text and DOCX)")

    def test_words_bookkeeping_is_no_difference(self):
        def saved(body, item="1", comment=""):
            return archive({
                "word/document.xml": f"<w:document>{body}</w:document>",
                "word/comments.xml": f"<w:comments><w:p>{comment}<w:t>Why?</w:t></w:p></w:comments>",
                "customXml/itemProps1.xml": f'<ds:datastoreItem ds:itemID="{item}"/>'})

        def bookmarked(name):
            mark = f'<w:bookmarkStart w:id="0" w:name="{name}"/><w:bookmarkEnd w:id="0"/>'
            return f"<w:p><w:r><w:t>Ber</w:t></w:r>{mark}<w:r><w:t>g</w:t></w:r></w:p>"

        old = saved(word_paragraph("Berg"))
        self.assert_same(old, saved(bookmarked("_GoBack"), "2", "<w:r><w:annotationRef/></w:r>"))
        self.assert_others(old, saved(bookmarked("quote")), "a bookmark")

    def test_embedded_html_is_named(self):
        def embedding(html):
            link = '<Relationship Id="a" Type="http://example.org/aFChunk" Target="/word/chunk.dat"/>'
            return archive({
                "word/document.xml": '<w:document><w:altChunk r:id="a"/></w:document>',
                "word/chunk.dat": html,
                "word/_rels/document.xml.rels": f"<Relationships>{link}</Relationships>"})

        for old in (docx(""), embedding("<p>guilty</p>")):
            self.assert_others(old, embedding("<p>not guilty</p>"), "embedded HTML or other imported text")

    def test_deep_nesting_is_refused_in_any_member(self):
        def nested(tag, depth):
            return f"<{tag}>" * depth + f"</{tag}>" * depth

        for content in (odt(nested("text:span", 50_000)), docx(nested("w:sdt", 128))):
            self.assert_refused(content, "nested too deeply, with more than 128 levels")
        self.assertIn("nested too deeply", diff(docx(""), docx("", settings=nested("w:x", 50_000))).stdout)
        self.assert_others(docx(""), docx(nested("w:sdt", 127)), "a form field")

    def test_damaged_files_are_refused(self):
        entities = archive({"mimetype": ODT, "content.xml": '<!DOCTYPE p [<!ENTITY a "b">]><p>&a;</p>'})
        for content in (odt("")[:-30], odt("<text:p>"), archive({"mimetype": ODT}), entities):
            self.assert_refused(content, "damaged")
        self.assert_refused("Café".encode("utf-16")[:-1], "damaged")

    def test_encrypted_files_are_never_equal(self):
        manifest = {"mimetype": ODT, "META-INF/manifest.xml": "<manifest:encryption-data/>"}
        self.assert_refused(archive(manifest), "encrypted")
        self.assert_refused(b"\xd0\xcf\x11\xe0" + "EncryptedPackage".encode("utf-16-le"), "encrypted")

    def test_oversized_files_are_refused(self):
        self.assert_refused("word " * 1_000_000, "too large")
        bomb = bytearray(odt(" " * 40_000_000))
        self.assert_refused(bomb, "too large")
        # The archive's directory now understates the size.
        struct.pack_into("<I", bomb, bomb.rindex(b"PK\x01\x02") + 24, 100)
        self.assert_refused(bomb, "damaged")

    def test_other_formats_are_refused(self):
        for content in (b"%PDF-1.7\0", archive({"xl/workbook.xml": ""})):
            self.assert_refused(content, "not plain text")

    def test_rtf_and_doc_are_sent_to_writer(self):
        for content in (b"{\\rtf1 text}", b"\xd0\xcf\x11\xe0" + bytes(64)):
            self.assert_refused(content, "not plain text, ODT or DOCX, but ")
            self.assertIn("; use `byline compare`", diff(content, content).stdout)

    def test_an_error_is_the_same_with_and_without_json(self):
        plain, reported = (diff(b"%PDF-1.7", "a", *flag) for flag in ((), ("--json",)))
        self.assertEqual((reported.returncode, reported.stdout, reported.stderr), (1, plain.stdout, ""))
        self.assertEqual(list(json.loads(reported.stdout)), ["error", "editorText"])

    def test_a_path_must_name_a_file(self):
        with tempfile.TemporaryDirectory() as scratch:
            for path, cause in ((scratch, "not a regular file"), (f"{scratch}/gone", "No such file")):
                result = run_program("--", path, "-a", path, "b")
                self.assertEqual(result.returncode, 1)
                self.assertRegex(json.loads(result.stdout)["error"], f"^cannot compare -a: .*{cause}")


if __name__ == "__main__":
    unittest.main()
