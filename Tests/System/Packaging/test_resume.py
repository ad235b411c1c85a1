"""The counts of `scripts/test`, its `--resume` and `--parts`, with small parts in a scratch repository."""

import shutil
import subprocess

from test_installer import ROOT, Scratch, run

RUNNER = """
set -euo pipefail
source "$0/scripts/lib.sh"
source "$0/scripts/test.d/parts.sh"
cd "$root"
LAB_NAME=resume$$
begin_parts "$1" "$2" "$3"
step() { echo "$1" >>.build/ran && echo 'lint: skipped tsc: no node' && [[ $1 != "$FAILING" ]]; }
run_part build step build
start_part 'Lab/first one' step first
wait
eval "$MEANWHILE"
part second step second
summarize ''
"""
EVERYTHING = ["build", "first", "second"]


class Resume(Scratch):
    def setUp(self):
        super().setUp()
        shutil.copytree(ROOT / "scripts/test.d", self.scratch / "scripts/test.d")
        shutil.copy(ROOT / "scripts/lib.sh", self.scratch / "scripts")
        (self.scratch / ".build").mkdir()
        (self.scratch / ".gitignore").write_text(".build\n")
        self.git("init")
        self.git("add", ".")
        self.git("commit", "-m", "First")

    def git(self, *arguments):
        settings = ["-c", "user.name=Ada", "-c", "user.email=ada@example.org", "-c", "commit.gpgsign=false"]
        subprocess.run(["git", *settings, *arguments], cwd=self.scratch, check=True, capture_output=True)

    def parts_run(self, tier="all", resumes="1", failing="", meanwhile="", pattern=""):
        ran = self.scratch / ".build/ran"
        ran.write_text("")
        command = ("bash", "-c", RUNNER, self.scratch, tier, resumes, pattern)
        self.result = run(*command, FAILING=failing, MEANWHILE=meanwhile)
        return ran.read_text().split()

    def test_it_continues_an_interrupted_run_and_still_lists_its_skips(self):
        self.assertEqual(self.parts_run(resumes="", meanwhile="kill $$"), ["build", "first"])
        self.assertEqual(self.parts_run(), ["build", "second"])
        self.assertEqual((self.result.returncode, self.result.stdout), (0, "3 passed, 0 failed\n"))
        self.assertIn("skipped (no node): tsc; tsc; tsc", self.result.stderr)

    def test_a_part_counts_as_skipped_only_if_none_of_its_tests_ran(self):
        skipped = '➜ Test alone() skipped: "needs root"'
        end = "✔ Suite Upgrades passed after 0.1 seconds.\n✔ Test run with 1 test passed after 0.1 seconds."
        outputs = {
            f"{skipped}\n{end}": "3 passed, 0 failed, 1 skipped\n",
            f"{skipped}\n✔ Test folders() passed after 0.1 seconds.\n{end}": "4 passed, 0 failed\n",
            "test_vim (Files) ... skipped 'needs vim'\nOK": "3 passed, 0 failed, 1 skipped\n",
            "test_vim (Files) ... skipped 'needs vim'\ntest_sed (Files) ... ok\nOK": "4 passed, 0 failed\n",
        }
        for output, counts in outputs.items():
            (self.scratch / ".build/output").write_text(output + "\n", encoding="utf-8")
            for resumes in ("", "1"):
                self.parts_run(resumes=resumes, meanwhile="part third cat .build/output")
                self.assertEqual((self.result.returncode, self.result.stdout), (0, counts), output)

    def test_chosen_parts_run_alone_and_count_for_a_resumed_run(self):
        self.assertEqual(self.parts_run(pattern="^Lab/.* one|third"), ["build", "first"])
        self.assertIn("left out: the parts that do not match", self.result.stderr)
        self.assertEqual(self.parts_run(), ["build", "second"])

    def test_a_pattern_that_chooses_nothing_fails(self):
        for pattern in ("third", "("):
            self.parts_run(pattern=pattern)
            self.assert_fails(self.result, 64, "no part of this tier matches")

    def test_the_summary_names_a_failed_seed_that_a_long_report_follows(self):
        replay = "to replay: simulate --seed 714 --mixed"
        self.parts_run(meanwhile=f"part seeds sh -c 'echo {replay}; seq 100; false'")
        summary = self.result.stderr.partition("seeds: FAILED")[2]
        self.assertIn(replay, summary)

    def test_a_failure_cancels_an_earlier_pass(self):
        self.parts_run()
        self.assertEqual(self.parts_run(resumes="", failing="first"), EVERYTHING)
        self.assertEqual(self.result.returncode, 1)
        self.assertEqual(self.parts_run(), ["build", "first"])

    def test_a_pass_counts_for_no_other_tier_or_commit(self):
        self.parts_run(tier="default")
        self.assertEqual(self.parts_run(), EVERYTHING)
        self.git("commit", "--allow-empty", "-m", "Second")
        self.assertEqual(self.parts_run(), EVERYTHING)

    def test_uncommitted_changes_are_neither_recorded_nor_resumed(self):
        self.parts_run(meanwhile="touch new")
        self.assertEqual(self.parts_run(), [])
        self.assert_fails(self.result, 64, "uncommitted changes")
        self.assertEqual(self.parts_run(resumes=""), EVERYTHING)
        (self.scratch / "new").unlink()
        self.assertEqual(self.parts_run(), ["build", "second"])
