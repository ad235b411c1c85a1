"""How long a hand-over between two LibreOffice windows takes, and what the extension adds to opening."""

import argparse
import os
import pathlib
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
MEASUREMENTS = ROOT / "Tests/System/Desktop/office_bench.py"


def bench(chosen: argparse.Namespace) -> None:
    environment = os.environ | {"PYTHONPATH": f"{ROOT}/Tests/System/support:{ROOT}/scripts"}
    subprocess.run([sys.executable, "-B", MEASUREMENTS], env=environment, check=True)
