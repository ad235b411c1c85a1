"""Runs office_compare.py as `byline compare` does, with a real LibreOffice under Xvfb."""

import contextlib
import os
import pathlib
import re
import runpy
import shutil
import sys
import tempfile
import unittest

from test_word_diff import archive, odt

TESTS = pathlib.Path(__file__).resolve().parents[1]
SOURCE = (TESTS.parent / "Sources/Comparison/office_compare.py").read_text()
SUPPORT = runpy.run_path(str(TESTS / "LabTests/integrations/screen.py"))
Screen, patiently = SUPPORT["Screen"], SUPPORT["patiently"]


@unittest.skipUnless(
    all(map(shutil.which, ("lowriter", "localc", "Xvfb", "openbox", "xdotool"))),
    "needs LibreOffice and Xvfb, which scripts/test installs")
class OfficeCompareTests(unittest.TestCase):
    def setUp(self):
        scratch = self.enterContext(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))
        self.screen = self.enterContext(Screen(scratch))
        self.folder = pathlib.Path(scratch, "Articles")
        self.folder.mkdir()

    def compare(self, file, other, flags="-I", **environment):
        contents = {self.folder / "file": file, self.folder / "other": other}
        for path, content in contents.items():
            path.write_bytes(content)
        result = self.screen.run(
            sys.executable, flags, "-c", SOURCE, "--",
            self.folder / "file", "Ada's text", self.folder / "other", "Grace's text", **environment)
        self.assertEqual({path: path.read_bytes() for path in self.folder.iterdir()}, contents)
        self.assertEqual(list(self.screen.home.glob("byline-compare-*")), [])
        return result

    def has_listener(self):
        sockets = pathlib.Path("/proc/net/unix").read_text(errors="replace")
        listeners = {f"socket:[{inode}]" for inode in re.findall(r" 01 +(\d+) .*PIPE.*byline-", sockets)}
        for pid in self.screen.processes():
            with contextlib.suppress(OSError):
                if listeners & set(map(os.readlink, pathlib.Path(f"/proc/{pid}/fd").iterdir())):
                    return True
        return False

    def assert_opens(self, file, other, program):
        result = self.compare(file, other)
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        self.assertIn("Accept keeps Ada's text.\nReject keeps Grace's text.", result.stdout)
        self.screen.sees_window(f"Untitled.*{program}")
        self.screen.sees_window("Manage Changes")
        self.screen.photograph(f"compare-{program}")
        patiently("the pipe is closed", lambda: not self.has_listener())

    def assert_fails(self, result, cause):
        self.assertEqual((result.returncode, result.stdout), (1, ""))
        self.assertRegex(result.stderr, f"^byline: .*{cause}.*; .*\n$")

    def spreadsheet(self, rows, extension):
        source = self.screen.write("sheet.csv", rows)
        self.screen.run("soffice", "--convert-to", extension, "--outdir", self.screen.home, source)
        return source.with_suffix(f".{extension}").read_bytes()

    def test_it_starts_libreoffice_and_then_uses_the_running_one(self):
        sheets = self.spreadsheet("Rent,100\nInk,5\n", "ods"), self.spreadsheet("Rent,200\nInk,5\n", "xlsx")
        self.assert_opens("Café\nA red car.\n".encode(), "Café\r\nA big car.\r\n".encode("utf-16"), "Writer")
        self.assert_fails(self.compare(odt("<text:p>"), b"text"), "cannot open Ada's text")
        self.assert_opens(*sheets, "Calc")
        self.screen.sees_window("Untitled.*Writer")

    def test_a_failure_ends_the_libreoffice_that_it_started(self):
        self.assert_fails(self.compare(b"text", odt("<text:p>")), "cannot open Grace's text")
        patiently("LibreOffice ends", lambda: "soffice.bin" not in self.screen.processes().values())

    def test_errors_name_their_cause(self):
        self.assert_fails(self.compare(b"a", b"b", DISPLAY=""), "no display")
        self.assert_fails(self.compare(b"a", b"b", PATH=str(self.folder)), "LibreOffice is not in PATH")
        self.assert_fails(self.compare(b"a", b"b", flags="-IS"), "python3-uno")
        for content, cause in (
            (archive({"ppt/presentation.xml": ""}), "not a text document"),
            (archive({"xl/workbook.xml": ""}), "only one is a spreadsheet"),
            (archive({"META-INF/manifest.xml": "<encryption-data/>"}), "encrypted"),
            (odt("")[:-30], "damaged"),
        ):
            self.assert_fails(self.compare(content, b"text"), cause)


if __name__ == "__main__":
    unittest.main()
