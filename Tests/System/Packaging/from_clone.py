"""A clone is built and installed, and then deleted. Two daemons from that installation meet.

With BYLINE_BIN, the clone installs those programs instead of building its own.
"""

import json
import os
import pathlib
import shutil
import socket
import subprocess
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[3]


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def eventually(what, probe):
    end = time.monotonic() + 60
    while not probe():
        assert time.monotonic() < end, f"not within a minute: {what}"
        time.sleep(0.1)


class Editor:
    def __init__(self, name, scratch, peer=None):
        self.port = free_port()
        self.environment = {
            "PATH": f"{scratch}/prefix/bin:/usr/bin:/bin", "HOME": str(scratch),
            "BYLINE_HOME": f"{scratch}/{name}", "BYLINE_PORT": str(self.port), "BYLINE_INTERFACE": "lo",
            "BYLINE_DISCOVERY": "off", **({"BYLINE_PEER": f"127.0.0.1:{peer.port}"} if peer else {}),
        }

    def run(self, *arguments):
        return subprocess.run(["byline", *arguments], env=self.environment, capture_output=True, text=True)

    def byline(self, *arguments):
        result = self.run(*arguments, "--json")
        assert result.returncode == 0, result
        return json.loads(result.stdout)

    def start_daemon(self):
        daemons.append(subprocess.Popen(["bylined", "--no-board", "--no-notify"], env=self.environment))
        eventually("the daemon answers", lambda: self.run("status").returncode == 0)


def meet(scratch):
    ada = Editor("ada", scratch)
    ada.byline("init", "The Daily Example", "--name", "Ada")
    ada.start_daemon()
    grace = Editor("grace", scratch, peer=ada)
    grace.byline("join", ada.byline("invite")["code"], "--name", "Grace")
    grace.start_daemon()
    ada.byline("claim", "budget", "--wait")
    eventually("Grace sees Ada's lock", lambda: grace.byline("locks"))
    assert grace.run("claim", "budget").returncode == 3


daemons = []
with tempfile.TemporaryDirectory(prefix="byline-") as directory:
    clone, prefix = pathlib.Path(directory, "clone"), pathlib.Path(directory, "prefix")
    subprocess.run(["git", "clone", "--quiet", ROOT.as_uri(), clone], check=True)
    subprocess.run([clone / "scripts/bootstrap"], check=True)
    subprocess.run([clone / "scripts/install", "--prefix", prefix], check=True)
    shutil.rmtree(clone)
    try:
        meet(directory)
        subprocess.run([ROOT / "scripts/install", "--prefix", prefix, "--uninstall"], check=True)
        assert [daemon.wait(60) for daemon in daemons] == [0, 0], "the removal stops the daemons"
    finally:
        for daemon in daemons:
            daemon.kill()
print("two daemons met" + (", with the programs of BYLINE_BIN" if os.environ.get("BYLINE_BIN") else ""))
