"""What `built_programs` shows of a build. A shell function stands in for the compiler."""

import unittest

from test_installer import ROOT, run

BUILD = """
source "$0"
steps=$1
swift() { if [[ $* == *--show-bin-path* ]]; then echo /programs; else eval "$steps"; fi; }
built_programs
"""


def build(steps):
    result = run("bash", "-euc", BUILD, ROOT / "scripts/lib.sh", steps)
    return result.returncode, result.stdout, result.stderr


class Progress(unittest.TestCase):
    def test_steps_go_to_standard_error_and_only_the_directory_to_standard_output(self):
        status, output, errors = build("echo '[1/9] Compiling NIO'")
        self.assertEqual((status, output), (0, "/programs\n"))
        self.assertRegex(errors, r"building bylined: \[1/9\] Compiling NIO.*\n.*building byline: ")

    def test_a_failed_build_shows_its_whole_error_and_fails(self):
        status, output, errors = build(r"printf '[1/9] Fetching\nerror: no clone\n  no network'; return 1")
        self.assertEqual((status, output), (1, ""))
        self.assertRegex(errors, "error: no clone\n  no network\n.*the build of bylined failed")

    def test_a_failed_build_that_names_no_error_shows_its_last_lines(self):
        status, output, errors = build("seq 100; printf 'clang: not found'; return 1")
        self.assertEqual((status, output), (1, ""))
        self.assertIn("\n99\n100\nclang: not found\n", errors)
        self.assertNotIn("\n50\n", errors)
