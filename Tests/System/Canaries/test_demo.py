"""`scripts/demo --stay` with the programs in BYLINE_BIN."""

import contextlib
import http.client
import json
import os
import re
import shlex
import signal
import subprocess
import tempfile
import unittest
import urllib.parse
from pathlib import Path

from canary import kit

DEMO = kit.ROOT / "scripts/demo"
PATIENCE_SECONDS = 300
BOARD_LINK = r"http://\S+#code=\S+"


def eventually(what, probe):
    return kit.eventually(what, probe, PATIENCE_SECONDS)


def editor_behind(link):
    """Signs in with a board's link, and returns whose board it is."""
    url = urllib.parse.urlsplit(link)

    def request(method, path, headers, body=None):
        connection = http.client.HTTPConnection("127.0.0.1", url.port, timeout=PATIENCE_SECONDS)
        try:
            connection.request(method, path, body, {"Host": url.netloc, **headers})
            return json.load(connection.getresponse())
        finally:
            connection.close()

    code = json.dumps(dict(urllib.parse.parse_qsl(url.fragment)))
    token = request("POST", "/v1/board/token", {"Content-Type": "application/json"}, code)["token"]
    return request("GET", "/v1/status", {"Authorization": f"Bearer {token}"})["self"]["editor"]


class Demo:
    """A demo whose user has her own home, newsroom and settings in one directory."""

    def __init__(self, test, has_node=True):
        home, logs = tempfile.TemporaryDirectory(), tempfile.TemporaryDirectory()
        test.addCleanup(home.cleanup)
        test.addCleanup(logs.cleanup)
        self.directory = Path(home.name)
        self.output = Path(logs.name, "output")
        places = ("HOME", "TMPDIR", "BYLINE_HOME", "XDG_CONFIG_HOME", "XDG_STATE_HOME", "XDG_RUNTIME_DIR")
        environment = os.environ | dict.fromkeys(places, str(self.directory))
        environment |= {"BYLINE_NO_BOARD": "true", "PATIENCE": "3", "NONINTERACTIVE": "1"}
        if not has_node:
            Path(logs.name, "node").symlink_to("/bin/false")
            environment["PATH"] = f"{logs.name}:{environment['PATH']}"
        with self.output.open("a") as output:
            self.process = subprocess.Popen(
                [DEMO, "--stay"], env=environment, stdin=subprocess.PIPE, stdout=output, bufsize=0)
        test.addCleanup(self.process.stdin.close)
        test.addCleanup(self.process.wait, PATIENCE_SECONDS)
        test.addCleanup(self.process.terminate)

    def printed(self, pattern):
        """What the demo prints for Ada and for Grace."""

        def probe():
            assert self.process.poll() is None, "the demo has ended"
            found = re.findall(pattern, self.output.read_text())
            return len(found) == 2 and dict(zip(("Ada", "Grace"), found, strict=True))

        return eventually(f"the demo prints {pattern}", probe)

    def press_enter(self):
        """Forgets what the demo has printed so far."""
        self.output.write_text("")
        self.process.stdin.write(b"\n")

    def byline(self, editor, *arguments):
        """Runs the printed command line, with other arguments in the place of `who`."""
        program, _, *options = shlex.split(self.printed(r".* who --home .*\n")[editor])
        command = [program, *arguments, *options, "--json"]
        return json.loads(subprocess.check_output(command, timeout=PATIENCE_SECONDS))


class StayTests(unittest.TestCase):
    def assert_cleans_up(self, demo, number):
        children = subprocess.check_output(["pgrep", "--parent", str(demo.process.pid)], text=True).split()
        demo.process.send_signal(number)
        self.assertEqual(demo.process.wait(PATIENCE_SECONDS), 0)
        self.assertEqual([pid for pid in children if Path("/proc", pid).exists()], [])
        self.assertEqual(list(demo.directory.iterdir()), [])

    def assert_request_can_be_granted(self, demo):
        def school():
            locks = {lock["article"]: lock for lock in demo.byline("Grace", "locks")}
            return locks.get("Articles/school.md", {})

        (request,) = school()["line"]
        self.assertEqual((request["who"]["editor"], request["asks"]), ("Grace", True))
        demo.byline("Ada", "answer", "Articles/school.md", "--give")
        eventually("Grace holds it", lambda: school().get("holder", {}).get("self"))

    def assert_conflict_merges(self, demo, editor):
        (folder,) = demo.directory.glob("*/Articles")
        self.assertTrue(demo.byline(editor, "merge", folder / "harbour.md", "--yes")["merged"])
        self.assertRegex((folder / "harbour.md").read_text(), "(?s)June.*five million")
        self.assertEqual(list(folder.glob("harbour*")), [folder / "harbour.md"])
        eventually("it ends", lambda: not any(demo.byline(name, "conflicts") for name in ("Ada", "Grace")))

    def test_two_demos_at_once_can_be_used_and_leave_nothing(self):
        first, second = Demo(self), Demo(self, has_node=False)
        for demo in (first, second):
            for editor, link in demo.printed(BOARD_LINK).items():
                self.assertEqual(editor_behind(link), editor)
            members = demo.byline("Ada", "who")
            self.assertEqual(sorted(member["editor"] for member in members), ["Ada", "Grace", "Linus"])
        self.assert_request_can_be_granted(first)
        self.assert_conflict_merges(first, "Ada")
        self.assert_cleans_up(first, signal.SIGINT)

        self.assertIn("apt install nodejs node-redux", second.output.read_text())
        second.press_enter()
        self.assertEqual(editor_behind(second.printed(BOARD_LINK)["Grace"]), "Grace")
        self.assert_conflict_merges(second, "Grace")
        self.assert_cleans_up(second, signal.SIGHUP)

    def test_after_a_long_build_it_waits_for_the_user_before_it_makes_links(self):
        terminal, device = os.openpty()
        self.addCleanup(os.close, terminal)
        os.set_blocking(terminal, False)
        # Bash counts its running time on from the inherited value.
        environment = os.environ | {"SECONDS": "600", "PATIENCE": "3", "NONINTERACTIVE": "1"}
        demo = subprocess.Popen(
            ["setsid", "--ctty", DEMO, "--stay"], env=environment, stdin=device, stdout=device, stderr=device)
        self.addCleanup(os.close, device)
        self.addCleanup(demo.wait, PATIENCE_SECONDS)
        self.addCleanup(demo.terminate)
        screen = bytearray()

        def shows(pattern):
            with contextlib.suppress(BlockingIOError):
                screen.extend(os.read(terminal, 4096))
            return re.search(pattern, screen)

        eventually("it asks for Enter", lambda: shows(b"Press Enter"))
        self.assertNotIn(b"Starting", screen)
        os.write(terminal, b"\n")
        eventually("it prints a link", lambda: shows(BOARD_LINK.encode()))

    def test_a_signal_during_the_start_leaves_nothing(self):
        demo = Demo(self)
        eventually("a daemon runs", lambda: list(demo.directory.glob("*/ada/byline/byline.sock")))
        self.assert_cleans_up(demo, signal.SIGTERM)


if __name__ == "__main__":
    unittest.main()
