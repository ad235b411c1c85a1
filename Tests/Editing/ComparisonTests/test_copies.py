"""Checks that plain text keeps its form on its way to LibreOffice and back."""

import pathlib
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "Sources/Editing/Comparison"))

from byline_comparison.failure import Failure
from byline_comparison.office.copies import as_utf8, like_original


class PlainTextTests(unittest.TestCase):
    def test_an_unchanged_text_keeps_its_bytes(self):
        for text in ("", "\n", "é", "a\n", "a\n\n", "a\r\nb", "a\rb\r", "a\r\nb\nc\r\n\n"):
            marked = [f"\ufeff{text}".encode(encoding) for encoding in ("utf-8", "utf-16-le", "utf-16-be")]
            for original in (text.encode(), *marked):
                self.assertEqual(like_original(as_utf8(original), original), original)

    def test_a_new_line_gets_the_usual_end(self):
        self.assertEqual(like_original(b"new\na\nb\nc\n\n", b"a\r\nb\nc\r\n"), b"new\r\na\r\nb\nc\r\n")

    def test_writer_gets_a_line_break_in_a_cell_like_any_other(self):
        original = b'a;"b\r\nc"\r\n'
        self.assertEqual(as_utf8(original).decode("utf-8-sig"), 'a;"b\nc"\n\n')
        self.assertEqual(like_original(as_utf8(original), original), original)

    def test_a_pasted_windows_line_leaves_the_other_umlauts_alone(self):
        copy = as_utf8("Fähre\n".encode() + "Köln\n".encode("cp1252"))
        self.assertEqual(copy.decode("utf-8-sig"), "Fähre\nK\\xf6ln\n\n")

    def test_utf_16_without_a_mark_is_refused(self):
        with self.assertRaisesRegex(Failure, "UTF-16 without a byte order mark"):
            as_utf8("Fähre".encode("utf-16-le"))
