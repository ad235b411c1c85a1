"""The Writer of a merge's second attempt follows no link, and leaves nothing behind."""

import contextlib
import pathlib
import select
import shutil
import signal
import socket
import sys
import tempfile
import unittest
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))

from test_merge import member, odt

# isort: split
from byline_comparison.office.resave import resave, socket_of


def linked(*blocks):
    content = member(odt(*blocks)).replace(
        "urn:oasis:names:tc:opendocument:xmlns:xlink:1.0", "http://www.w3.org/1999/xlink"
    ).replace("xmlns:draw:1.0", "xmlns:drawing:1.0")
    return odt(members={"content.xml": content})


@unittest.skipUnless(shutil.which("lowriter"), "needs LibreOffice Writer, which scripts/test installs")
class ResaveTests(unittest.TestCase):
    def setUp(self):
        stack = contextlib.ExitStack()
        self.addCleanup(stack.close)
        self.scratch = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        stack.enter_context(mock.patch.object(tempfile, "tempdir", str(self.scratch)))

    def tearDown(self):
        self.assertEqual(list(self.scratch.iterdir()), [])
        for command in pathlib.Path("/proc").glob("[0-9]*/cmdline"):
            with contextlib.suppress(OSError):
                self.assertNotIn(bytes(self.scratch), command.read_bytes())

    def test_links_are_not_followed(self):
        with socket.create_server(("127.0.0.1", 0)) as server, tempfile.NamedTemporaryFile() as source:
            pathlib.Path(source.name).write_text("Newer words")
            image = f'<draw:image xlink:href="http://127.0.0.1:{server.getsockname()[1]}/a.png"/>'
            saved = resave(linked(
                f'A<draw:frame>{image}</draw:frame><text:a xlink:href="../next.odt">link</text:a>',
                f'<text:section text:name="S"><text:section-source xlink:href="file://{source.name}" '
                'text:filter-name="Text"/><text:p>Older words</text:p></text:section>'), seconds=90)
            self.assertEqual(select.select([server], [], [], 0)[0], [])
        self.assertRegex(member(saved), r'a\.png.*"\.\./next\.odt".*section-source.*Older words')

    def test_a_slow_writer_is_ended(self):
        self.assertIsNone(resave(odt("a"), seconds=0.1))

    def test_an_interruption_ends_writer_and_removes_its_socket(self):
        def interrupt_once_started(*_):
            for path in map(socket_of, self.scratch.glob("*/profile")):
                if path.exists():
                    signal.setitimer(signal.ITIMER_REAL, 0)
                    sys.exit(path)

        self.addCleanup(signal.signal, signal.SIGALRM, signal.signal(signal.SIGALRM, interrupt_once_started))
        self.addCleanup(signal.setitimer, signal.ITIMER_REAL, 0)
        signal.setitimer(signal.ITIMER_REAL, 0.05, 0.05)
        with self.assertRaises(SystemExit) as interruption:
            resave(odt("a"))
        self.assertFalse(interruption.exception.code.exists())
