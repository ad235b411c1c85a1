"""Runs the comparison as `byline compare` does, with a real LibreOffice under Xvfb."""

import contextlib
import io
import json
import os
import pathlib
import re
import shutil
import signal
import sys
import tempfile
import unittest
import zipfile

ROOT = pathlib.Path(__file__).resolve().parents[4]
PROGRAM = ROOT / "Sources/Editing/Comparison"
sys.path += [str(ROOT / "Tests/System/support"), str(ROOT / "scripts")]

import compare_window as window  # noqa: E402
from screen import Screen, patiently  # noqa: E402

# It keeps each text that it is sent, and gives the answers of its argument in turn.
RESOLVER = """
import json, pathlib, shutil, sys
home, answers = pathlib.Path.home(), iter(json.loads(sys.argv[1]))
(home / "lock").touch()
print(json.dumps(next(answers)), flush=True)
for line in sys.stdin:
    shutil.copy(json.loads(line)["use"], home / "used")
    print(json.dumps(next(answers)), flush=True)
(home / "lock").unlink()
"""
# It runs statements on the comparison's document, and prints the bars. UNO does not see GTK's.
VISITOR = """
import os, sys
from byline_comparison.office.connection import running_office

def labels(context):
    for index in range(context.AccessibleChildCount):
        part = context.getAccessibleChild(index).AccessibleContext
        yield part.AccessibleName
        yield from labels(part) if part.AccessibleRole in (17, 40) else ()

def visit():
    frame = next(one for one in office.desktop.Frames if " against " in one.Title)
    exec(sys.argv[1], {"office": office, "document": frame.Controller.Model})
    window = frame.ComponentWindow
    accessible = window if hasattr(window, "AccessibleContext") else window.getProperty("XAccessible")
    print(*labels(accessible.AccessibleContext), flush=True)

with running_office() as office:
    office.on_main_thread(visit)
os._exit(0)
"""
ADD_FOOTNOTE = """
note = document.createInstance("com.sun.star.text.Footnote")
document.Text.insertTextContent(document.Text.Start, note, False)
note.String = "Unconfirmed"
"""
ACCEPT_RED = """
assert list(document.Redlines)[-1].RedlineAuthor == "Accept: Ada's text. Reject: Grace's text"
document.CurrentController.ViewCursor.gotoEnd(False)
document.CurrentController.ViewCursor.goLeft(len("d car."), False)
office.dispatch(document, "AcceptTrackedChange")
"""
MAY_USE, USED = {"mayUse": True}, {"used": "The article has this text now."}
ODF = "urn:oasis:names:tc:opendocument:xmlns"
MEDIA_TYPE = "application/vnd.oasis.opendocument.text"
TRACKED = """<text:tracked-changes><text:changed-region text:id="c"><text:insertion><office:change-info>
<dc:creator>Edith</dc:creator><dc:date>2020-01-01T10:00:00</dc:date></office:change-info></text:insertion>
</text:changed-region></text:tracked-changes><text:p>It was
<text:change-start text:change-id="c"/>very <text:change-end text:change-id="c"/>late.</text:p>"""
NAMESPACES = " ".join(f'xmlns:{name}="{ODF}:{name}:1.0"' for name in ("office", "text", "table", "script"))
SHEET = f"""<?xml version="1.0"?>
<office:document {NAMESPACES} office:mimetype="application/vnd.oasis.opendocument.spreadsheet">
<office:body><office:spreadsheet><table:table table:name="sheet"><table:table-row><table:table-cell>
<office:annotation><text:p>Monthly</text:p></office:annotation><text:p>Rent</text:p></table:table-cell>
<table:table-cell office:value-type="float" office:value="200"/>
</table:table-row></table:table></office:spreadsheet></office:body></office:document>"""
# Running this missing macro would open a dialog, and block the comparison.
MACRO = """<office:scripts><office:event-listeners xmlns:ooo="http://openoffice.org/2004/office">
<script:event-listener script:language="ooo:script" script:event-name="dom:load"
xmlns:dom="http://www.w3.org/2001/xml-events"
xlink:href="vnd.sun.star.script:Standard.Module.Missing?language=Basic&amp;location=document"/>
</office:event-listeners></office:scripts>"""
DATE = '<text:date text:date-value="2001-02-03" text:fixed="true"/>'


def archive(members):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as package:
        for name, content in members.items():
            package.writestr(name, content)
    return data.getvalue()


def member(data, name):
    return zipfile.ZipFile(io.BytesIO(data)).read(name).decode()


def odt(body, scripts=""):
    return archive({
        "mimetype": MEDIA_TYPE,
        "META-INF/manifest.xml": f"""<m:manifest xmlns:m="{ODF}:manifest:1.0">
            <m:file-entry m:full-path="/" m:media-type="{MEDIA_TYPE}"/>
            <m:file-entry m:full-path="content.xml" m:media-type="text/xml"/></m:manifest>""",
        "content.xml": f"""<office:document-content {NAMESPACES}
            xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:xlink="http://www.w3.org/1999/xlink">{scripts}
            <office:body><office:text>{body}</office:text></office:body></office:document-content>""",
    })


def paragraphs(*texts):
    return "".join(f"<text:p>{text}</text:p>" for text in texts)


def footnote(text):
    body = f"<text:note-body>{paragraphs(text)}</text:note-body>"
    return f'<text:note text:note-class="footnote">{body}</text:note>'


@unittest.skipUnless(
    all(map(shutil.which, ("lowriter", "localc", "Xvfb", "openbox", "xdotool", "import"))),
    "needs LibreOffice, Xvfb and ImageMagick, which scripts/test installs")
class OfficeCompareTests(unittest.TestCase):
    def setUp(self):
        stack = contextlib.ExitStack()
        self.addCleanup(stack.close)
        scratch = stack.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))
        self.screen = stack.enter_context(Screen(scratch))
        self.home = self.screen.home
        self.folder = self.home / "Articles"
        self.folder.mkdir()

    def use_gtk(self):
        self.screen.environment.update(SAL_USE_VCLPLUGIN="gtk3", NO_AT_BRIDGE="1")

    def compare(self, file, other, *answers, flags="-IB", resolver=RESOLVER, **environment):
        """With answers, it compares a conflict."""
        contents = {self.folder / "file": file, self.folder / "other": other}
        for path, content in contents.items():
            path.write_bytes(content)
        command = json.dumps([sys.executable, "-c", resolver, json.dumps(answers)])
        options = ("--position", "1 of 2", "--resolver", command) if answers else ()
        result = self.screen.run(
            sys.executable, flags, PROGRAM, "compare", "--article", "budget", *options, "--",
            self.folder / "file", "Ada's text", self.folder / "other", "Grace's text", **environment)
        self.assertEqual({path: path.read_bytes() for path in self.folder.iterdir()}, contents)
        return result

    def opens(self, *arguments):
        """Returns the lines of the bar that follow the meaning of Accept and Reject."""
        result = self.compare(*arguments)
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        self.screen.sees_window("budget.*Ada's text against Grace's text")
        self.screen.sees_window("Manage Changes")
        self.screen.photograph(self._testMethodName)
        return result.stdout.split("Accept keeps Ada's text.\nReject keeps Grace's text.\n")[1].splitlines()

    def visit(self, statements=""):
        result = self.screen.run(
            sys.executable, "-Bc", VISITOR, statements, PYTHONPATH=str(PROGRAM))
        self.assertEqual(result.stderr, "")
        return result.stdout

    def sees_bar(self, words):
        patiently(f"a bar says {words}", lambda: words in self.visit())
        self.screen.photograph(f"{self._testMethodName}-{words}")

    def has_listener(self):
        sockets = pathlib.Path("/proc/net/unix").read_text(errors="replace")
        listeners = {f"socket:[{inode}]" for inode in re.findall(r" 01 +(\d+) .*PIPE.*byline-", sockets)}
        for pid in self.screen.processes():
            with contextlib.suppress(OSError):
                if listeners & set(map(os.readlink, pathlib.Path(f"/proc/{pid}/fd").iterdir())):
                    return True
        return False

    def processes(self, name):
        return [pid for pid, found in self.screen.processes().items() if found.startswith(name)]

    def child(self):
        return next(pid for pid in self.processes("python") if os.getsid(pid) == pid)

    def sees_nothing_left(self):
        patiently("the child and the resolver end", lambda: not self.processes("python"))
        patiently("the pipe is closed", lambda: not self.has_listener())
        self.assertEqual([*self.home.glob("byline-compare-*"), *self.home.glob("lock")], [])

    def sees_office_end(self):
        patiently("LibreOffice ends", lambda: not self.processes("soffice.bin"))

    def use(self):
        window.use_this_text(self.screen)
        patiently("the window closes", lambda: not self.screen.windows("1 of 2"))
        self.sees_nothing_left()
        return (self.home / "used").read_bytes()

    def assert_fails(self, result, cause):
        self.assertEqual((result.returncode, result.stderr), (1, ""))
        failure = json.loads(result.stdout)
        self.assertRegex(failure["error"], f"^(?!byline: ).*{cause}.*; .*$")
        self.assertRegex(failure["editorText"], "^[A-Z][^`;]*[.]$")
        self.sees_nothing_left()

    def convert(self, extension, **contents):
        sources = [self.home / name.replace("_", ".") for name in contents]
        for source, content in zip(sources, contents.values(), strict=True):
            source.write_bytes(content)
        self.screen.run("soffice", "--convert-to", extension, "--outdir", self.home, *sources)
        return [source.with_suffix(f".{extension}").read_bytes() for source in sources]

    def test_markdown_is_used_once_nothing_stands_in_the_way(self):
        file = "\ufeff# Café\r\n\r\nA red car.".encode("utf-16-be")
        other = "A lead.\n\n# Café\n\nA big car.\nThe end.\n"
        self.assertEqual(len(self.opens(file, other.encode(), MAY_USE, {"refused": "Try later."}, USED)), 1)
        window.use_this_text(self.screen)
        self.sees_bar("marks remain")
        window.reject_all(self.screen)
        self.visit(ADD_FOOTNOTE)
        window.use_this_text(self.screen)
        self.sees_bar("would drop words: Unconfirmed.")
        self.assertFalse((self.home / "used").exists())
        self.visit("document.Footnotes[0].dispose()")
        window.use_this_text(self.screen)
        self.sees_bar("Try later.")
        self.assertEqual(self.use(), ("\ufeff" + other.strip().replace("\n", "\r\n")).encode("utf-16-be"))
        self.sees_office_end()

    def test_an_odt_keeps_what_the_marks_leave_out_with_gtk_and_the_extension(self):
        def text(verb, source, *lead):
            link = f'<text:a xlink:href="https://{source}.example/">budget</text:a>'
            return odt(paragraphs(*lead, f"The council {verb} the {link} of {DATE}.{footnote(source)}"))

        self.use_gtk()
        shutil.copytree(ROOT / "Sources/Editing/Extensions/LibreOffice", self.home / "extensions/byline")
        self.screen.environment["BUNDLED_EXTENSIONS"] = (self.home / "extensions").as_uri()
        lines = self.opens(text("approves", "minutes"), text("rejects", "rumour", "News"), MAY_USE, USED)
        self.assertRegex(lines[0], r"not fully marked: footnotes, link targets\. .* has Ada's text")
        self.assertFalse(window.has_warning(self.screen))
        window.reject_all(self.screen)
        self.assertRegex(
            member(self.use(), "content.xml"), "(?s)>News<.*rejects.*minutes.example.*2001-02-03.*>minutes<")

    def test_earlier_tracked_changes_of_a_docx_survive_and_do_not_block(self):
        texts = self.convert(
            "docx", a_odt=odt(TRACKED + paragraphs("A red car.")), b_odt=odt(TRACKED + paragraphs("A car.")))
        self.assertRegex(self.opens(*texts, MAY_USE, USED)[0], "earlier tracked changes in Ada's text")
        window.close_list(self.screen)
        window.use_this_text(self.screen)
        self.sees_bar("1 mark remains")
        self.visit(ACCEPT_RED)
        stored = member(self.use(), "word/document.xml")
        self.assertEqual(re.findall('w:author="(.*?)"', stored), ["Edith"])
        self.assertIn("A red car.", re.sub("<.*?>", "", stored))

    def test_a_spreadsheet_includes_the_cell_that_is_being_typed(self):
        self.use_gtk()
        file, = self.convert("xlsx", sheet_csv=b"Rent,100\n")
        other, = self.convert("ods", sheet_fods=SHEET.encode())
        self.assertIn("not fully marked: comments", self.opens(file, other, MAY_USE, USED)[0])
        window.use_this_text(self.screen)
        patiently("the marks block it", lambda: window.has_warning(self.screen))
        window.reject_all(self.screen)
        window.activate(self.screen, window.TITLE)
        self.screen.run("xdotool", "key", "7", "7", "7")
        stored = self.use()
        self.assertRegex(member(stored, "xl/worksheets/sheet1.xml"), "(?s)(?=.*<v>777<)(?=.*<v>200<)")
        self.assertNotRegex(str(zipfile.ZipFile(io.BytesIO(stored)).namelist()), "revision")

    def test_it_only_looks_without_the_lock(self):
        reason = "You can only look. Grace holds it."
        self.assertIn(reason, self.opens(b"a", b"b", {"mayUse": False, "reason": reason})[0])
        self.sees_nothing_left()
        self.sees_bar(reason)
        self.assertNotRegex(self.visit(), "Use this text|Macros disabled")
        self.assert_fails(self.compare(odt("<text:p>"), b"text"), "cannot open Ada's text")
        advice = " ".join(self.opens("Fähre\n".encode() + "Café".encode("cp1252"), b"b", MAY_USE))
        self.assertRegex(advice, "Line 2 of Ada's text .* Save the file as UTF-8.* cannot replace")
        self.assertIn("Neither file changes", self.opens(odt(paragraphs("a"), MACRO), b"b")[-1])
        self.sees_nothing_left()

    def test_the_lock_ends_with_the_window_and_with_libreoffice(self):
        self.opens(b"a", b"b", MAY_USE)
        self.assertTrue((self.home / "lock").exists())
        self.visit("document.setModified(False)")
        window.close_list(self.screen)
        window.activate(self.screen, window.TITLE)
        self.screen.run("xdotool", "key", "alt+F4")
        self.sees_nothing_left()
        self.sees_office_end()
        self.opens(b"a", b"b", MAY_USE)
        os.kill(*self.processes("soffice.bin"), signal.SIGKILL)
        self.sees_nothing_left()

    def test_libreoffice_survives_the_child(self):
        self.opens(b"a", b"b", MAY_USE)
        window.accept_all(self.screen)
        os.kill(self.child(), signal.SIGKILL)
        patiently("the lock ends", lambda: not (self.home / "lock").exists())
        office = self.processes("soffice.bin")
        window.use_this_text(self.screen)
        self.visit("document.setModified(False)")
        self.assertEqual(self.processes("soffice.bin"), office)
        self.screen.run("xdotool", "key", "ctrl+q")
        self.sees_office_end()

    def test_a_failure_ends_the_libreoffice_that_it_started(self):
        self.assert_fails(self.compare(b"text", odt("<text:p>"), MAY_USE), "cannot open Grace's text")
        self.sees_office_end()

    def test_errors_name_their_cause(self):
        self.assert_fails(self.compare(b"a", b"b", DISPLAY=""), "no display")
        self.assert_fails(self.compare(b"a", b"b", PATH=str(self.folder)), "LibreOffice is not in PATH")
        self.assert_fails(self.compare(b"a", b"b", flags="-ISB"), "python3-uno")
        failing = "raise SystemExit('the daemon is down; start it')"
        self.assert_fails(self.compare(b"a", b"b", MAY_USE, resolver=failing), "the daemon is down")
        for content, cause in (
            (archive({"ppt/presentation.xml": ""}), "not a text document"),
            (archive({"xl/workbook.xml": ""}), "only one is a spreadsheet"),
            (archive({"META-INF/manifest.xml": "<encryption-data/>"}), "encrypted"),
            (odt("")[:-30], "damaged"),
        ):
            self.assert_fails(self.compare(content, b"text", MAY_USE), cause)


if __name__ == "__main__":
    unittest.main()
