"""Compiles every installed Python file and runs the comparison's tests, under the Python that runs this."""

import pathlib
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]

assert sys.version_info[:2] == (3, 10), sys.version
for source in (ROOT / "Sources").rglob("*.py"):
    compile(source.read_bytes(), source, "exec")
unittest.main(
    module=None, argv=["unittest", "discover", "--verbose", "-s", f"{ROOT}/Tests/Editing/ComparisonTests"])
