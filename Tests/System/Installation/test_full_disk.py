"""A daemon whose writes fail.

The failure is injected into its system calls, because few kernels for tests have disk quotas, and root is
exempt from them.
"""

import pytest
from harness import STORY
from kit import eventually


def members(host):
    return sorted(f"{member['editor']} {member['role']}" for member in host.byline("members"))


def fill_disk(host, error="ENOSPC"):
    """Returns the tracer. The disk is full until that is stopped."""
    injection = ["-e", "trace=pwrite64", "-e", f"inject=pwrite64:error={error}"]
    tracer = host.begin("strace", "-f", "-p", host.daemon.pid, *injection)
    eventually("strace is attached", lambda: "attached" in tracer.stderr)
    return tracer


@pytest.mark.parametrize("error", ["ENOSPC", "EDQUOT"])
def test_an_admins_commands_fail_and_change_nothing_when_the_disk_is_full(lab, error):
    def takes_writes():
        status = ada.run("status")
        return status.returncode == 0 and "cannot write to its disk" not in status.stdout

    ada, _, _ = lab.newsroom("Ada", "Grace", "Linus")
    before = members(ada)
    tracer = fill_disk(ada, error)
    for command in ("remove Linus --yes", "promote Grace --yes", "invite"):
        result = ada.run(*command.split())
        assert result.returncode == 1 and "nothing was changed" in result.stderr
    assert "no room to write to" in ada.log.read_text()
    tracer.stop()
    eventually("the disk takes writes again", takes_writes, 15)
    ada.crash()
    ada.start_daemon()
    lab.meet()
    for host in lab.hosts:
        assert members(host) == before

    lab("cable", 1, "down")
    ada.output("remove", "Linus", "--yes")
    ada.crash()
    ada.start_daemon()
    assert members(ada) == ["Ada admin", "Grace editor"]


def test_reserving_on_a_full_disk_fails_and_says_that_it_lasts_only_until_a_restart(ada, grace):
    fill_disk(ada)
    ada.output("claim", "ferry")
    for article in ("derby", "ferry"):
        result = ada.run("claim", article, "--reserve")
        assert result.returncode == 1 and "restart" in result.stderr, result
        assert ada.lock(article)["reserved"]


def test_renaming_a_reserved_file_on_a_full_disk_leaves_no_lock_under_the_old_name(ada, grace):
    ada.watch_folder()
    ada.byline("claim", STORY, "--reserve")
    eventually("it is watched", lambda: ada.byline("versions", STORY))
    fill_disk(ada)
    ada.story.rename(ada.folder / "final.md")
    assert eventually("the new name is locked", lambda: ada.lock("Articles/final.md"))["reserved"]
    ada.sees_free()
