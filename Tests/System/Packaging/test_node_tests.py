"""scripts/test.d/node-tests, with small files of tests that pass, fail, crash and hang."""

import os
import shutil
import subprocess
import unittest

from test_installer import ROOT, Scratch, run

RUNNER = ROOT / "scripts/test.d/node-tests"
HEADER = 'import { test } from "node:test";\n'
HAS_NODE = bool(shutil.which("node")) and int(run("node", "--version").stdout[1:].split(".")[0]) >= 18


@unittest.skipUnless(HAS_NODE or os.environ.get("CI") == "true", "needs Node 18 or later")
class NodeTests(Scratch):
    def write(self, *sources: str) -> list[str]:
        files = [self.scratch / f"{number}.test.mjs" for number in range(len(sources))]
        for file, source in zip(files, sources, strict=True):
            file.write_text(HEADER + source)
        return [str(file) for file in files]

    def test_a_passing_run_prints_only_its_totals(self) -> None:
        files = self.write('test("a", () => console.log("noise")); test("b", { skip: "later" }, () => {});')
        result = run(RUNNER, *files)
        self.assertEqual((result.returncode, result.stdout), (0, "1 passed, 0 failed, 1 skipped\n"))

    def test_only_the_failed_test_is_reported_and_the_next_file_still_runs(self) -> None:
        failing = 'test("sound", () => {}); test("broken", () => { throw new Error("no ferry"); });'
        result = run(RUNNER, *self.write(failing, 'test("sound", () => {});'))
        self.assertEqual(result.returncode, 1)
        self.assertRegex(result.stdout, r"^FAIL: 0.test.mjs: broken\n  error: 'no ferry'\n")
        self.assertNotIn("sound", result.stdout)
        self.assertTrue(result.stdout.endswith("\n2 passed, 1 failed, 0 skipped\n"), result.stdout)

    def test_a_file_that_cannot_be_loaded_fails_with_its_error(self) -> None:
        result = run(RUNNER, *self.write('import "./absent.mjs";'))
        self.assertEqual(result.returncode, 1)
        self.assertRegex(result.stdout, r"(?s)^FAIL: 0.test.mjs: .*absent.mjs")

    def run_shell_as_node(self, script: str) -> subprocess.CompletedProcess[str]:
        """The start of the real Node can take longer than a short limit on a busy machine."""
        node = self.scratch / "node"
        node.write_text(f"#!/bin/bash\nannouncements=$3\n{script}\n")
        node.chmod(0o755)
        return run(RUNNER, "--node", node, "--limit", "3", "0.test.mjs")

    def test_a_hang_names_its_test(self) -> None:
        result = self.run_shell_as_node('printf "first\\nendless\\n" >&"$announcements"; sleep 600')
        self.assertEqual(result.returncode, 1)
        self.assertRegex(result.stdout, r"^FAIL: 0.test.mjs: endless\n")

    def test_the_tests_of_a_file_may_together_exceed_the_limit(self) -> None:
        result = self.run_shell_as_node('for n in {1..35}; do echo "$n" >&"$announcements"; sleep 0.1; done')
        self.assertEqual(result.returncode, 0, result.stdout)

    def test_a_test_is_announced_before_it_runs(self) -> None:
        files = self.write('test("first", () => {}); test("last", () => process.exit());')
        result = run("node", RUNNER.with_name("announce-tests.mjs"), "2", *files)
        self.assertEqual(result.stderr, "first\nlast\n")

    def test_a_signal_also_ends_the_programs_that_a_test_has_started(self) -> None:
        lock, started = self.scratch / "lock", self.scratch / "started"
        os.mkfifo(started)
        source = f"""
            import {{ execSync }} from "node:child_process";
            test("waits", () => execSync("flock '{lock}' sh -c 'echo >\\"{started}\\"; sleep 600'"));
        """
        with subprocess.Popen([RUNNER, *self.write(source)]) as runner:
            self.assertEqual(run("timeout", "120", "cat", started).returncode, 0)
            runner.terminate()
        self.assertEqual(run("flock", "--wait", "120", lock, "true").returncode, 0)
