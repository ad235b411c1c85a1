"""The summary of `scripts/test`, with small parts in a scratch checkout."""

import shutil

import kit
import pytest

RUNNER = """
set -euo pipefail
source "$0/scripts/lib.sh"
source "$0/scripts/test.d/parts.sh"
tier=default LAB_NAME=parts$$
begin_parts
part 'Lab/first one' echo 'lint: skipped tsc: no node' &
wait
part second sh -c "$1"
summarize
"""


@pytest.fixture
def summary(tmp_path):
    shutil.copytree(kit.ROOT / "scripts/test.d", tmp_path / "scripts/test.d")
    shutil.copy(kit.ROOT / "scripts/lib.sh", tmp_path / "scripts")
    return lambda script: kit.run(["bash", "-c", RUNNER, tmp_path, script])


@pytest.mark.parametrize(("last_line", "counts"), [
    ("3 skipped, 2 deselected in 0.1s", "1 passed, 0 failed, 1 skipped\n"),
    ("1 passed, 3 skipped in 0.1s", "2 passed, 0 failed\n"),
    ("5 deselected in 0.1s", "1 passed, 0 failed\n"),
])
def test_a_part_counts_as_skipped_only_if_none_of_its_tests_ran(summary, last_line, counts):
    result = summary(f"echo {last_line}")
    assert (result.returncode, result.stdout) == (0, counts)


def test_it_lists_skipped_tests_except_those_of_other_tiers(summary):
    said = summary("""echo '➜ Test alone() skipped: "needs root"'
        echo '➜ Test slow() skipped: "runs in scripts/test --long"'
        echo 'SKIPPED [1] test_files.py:9: needs vim'; echo done""").stderr
    assert [line for line in said.splitlines() if line.startswith("test: skipped: ")] == [
        'test: skipped: Test alone() skipped: "needs root"',
        "test: skipped: [1] test_files.py:9: needs vim",
        "test: skipped: tsc: no node",
    ]


def test_a_failure_fails_the_run_and_names_a_seed_that_a_long_report_follows(summary, tmp_path):
    replay = "to replay: simulate --seed 714 --mixed"
    result = summary(f"echo {replay}; seq 100; false")
    assert (result.returncode, result.stdout) == (1, "1 passed, 1 failed\n")
    assert replay in result.stderr.partition("second: FAILED")[2]
    (kept,) = tmp_path.glob(".build/failures/*/second/output")
    assert kept.read_text().endswith("\n100\n")
