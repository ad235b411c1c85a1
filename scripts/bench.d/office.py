"""How long a hand-over between two LibreOffice windows takes, and what the extension adds to opening."""

import argparse
import importlib
import os
import pathlib
import subprocess
import sys
from typing import Any

# This module has no type annotations.
newsroom: Any = importlib.import_module("newsroom")

ROOT = pathlib.Path(__file__).resolve().parents[2]
MEASUREMENTS = ROOT / "Tests/System/support/office_bench.py"


def found() -> list[str]:
    """Creates the newsroom that the lab's scenarios expect, with no daemon running, and returns its homes."""
    newsroom.on(1, "byline", "init", "Bench", "--name", "Ada")
    founder = newsroom.Daemon(1)
    try:
        newsroom.wait("the first daemon answers", lambda: founder.present() == 1)
        code = founder.ask("/v1/invites", {})["code"]
        newsroom.on(2, "byline", "join", "-", "--name", "Grace", "--peer", "10.77.0.1:7947", said=code)
    finally:
        founder.process.terminate()
        founder.process.wait()
    return [os.path.dirname(founder.socket), newsroom.on(2, "printenv", "BYLINE_HOME")]


def bench(chosen: argparse.Namespace) -> None:
    try:
        newsroom.lab("up", "2")
        subprocess.run([sys.executable, "-B", MEASUREMENTS, "bench", *found()], check=True)
    finally:
        newsroom.lab("down")
