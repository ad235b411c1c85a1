"""Runs word_diff.py as `byline diff` does, on files without an extension."""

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

PROGRAM = pathlib.Path(__file__).resolve().parents[2] / "Sources/Comparison/word_diff.py"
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
    command = [sys.executable, "-E", "-s", "-B", PROGRAM, *arguments]
    return subprocess.run(command, capture_output=True, encoding="utf-8", timeout=120)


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

    def assert_refused(self, content, cause):
        result = diff(content, content)
        self.assertEqual((result.returncode, result.stdout), (1, ""))
        self.assertRegex(result.stderr, f"^byline: cannot compare Ada's text: it is {cause}.*; .*\n$")

    def test_only_changed_paragraphs_are_shown(self):
        self.assert_changes("Top\n\nA red car.\nEnd", "Top\n\nA big car.\nEnd", "3: A [-red-]{+big+} car.")

    def test_changes_stay_in_their_paragraphs(self):
        self.assert_changes("a x\ny b", "a X\nY b", "1: a [-x-]{+X+}", "2: [-y-]{+Y+} b")
        self.assert_changes("gone\na b", "a\nnew", "1: [-gone-]", "1: a [-b-]", "2: {+new+}")
        self.assert_changes("", "one\ntwo", "1: {+one+}", "2: {+two+}")

    def test_long_context_is_shortened(self):
        self.assert_changes("w " * 99, "w " * 99 + "x", f"1: {'w ' * 20}[...] {'w ' * 20}{{+x+}}")

    def test_encodings_and_line_breaks_are_no_difference(self):
        for encoding in ("utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "cp1252"):
            with self.subTest(encoding):
                self.assert_same("Café au\nlait\n", "Café au\r\nlait".encode(encoding))
        self.assert_same("Café au\nlait", "Cafe\u0301\nau  lait")

    def test_undecodable_bytes_still_differ(self):
        self.assert_changes(b"\x81", b"\x8d", "1: [-<U+DC81>-]{+<U+DC8D>+}")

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
        self.assert_same(as_odt("a"), as_docx("a"))

    def test_formatting_and_tracked_deletions_are_not_words(self):
        self.assert_same("one two", odt(
            "<text:tracked-changes><text:p>old</text:p></text:tracked-changes>"
            "<text:p>o<text:span>ne</text:span><text:s/>two</text:p>"))
        self.assert_same("one two", docx(
            "<w:p><w:t>o</w:t><w:del><w:tab/><w:delText>old</w:delText></w:del><w:t>ne</w:t><w:br/>"
            "<w:instrText>PAGE</w:instrText><w:ins><w:t>two</w:t></w:ins></w:p>"))

    def test_damaged_files_are_refused(self):
        entities = archive({"mimetype": ODT, "content.xml": '<!DOCTYPE p [<!ENTITY a "b">]><p>&a;</p>'})
        for content in (odt("")[:-30], odt("<text:p>"), archive({"mimetype": ODT}), entities):
            self.assert_refused(content, "damaged")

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
        for content in (b"\x89PNG\r\n\x1a\n\0\0\0", b"%PDF-1.7", bytes(64), archive({"xl/workbook.xml": ""})):
            self.assert_refused(content, "not plain text")

    def test_a_path_must_name_a_file(self):
        with tempfile.TemporaryDirectory() as scratch:
            for path, cause in ((scratch, "not a regular file"), (f"{scratch}/gone", "No such file")):
                result = run_program("--", path, "-a", path, "b")
                self.assertEqual(result.returncode, 1)
                self.assertRegex(result.stderr, f"^byline: cannot compare -a: .*{cause}")


if __name__ == "__main__":
    unittest.main()
