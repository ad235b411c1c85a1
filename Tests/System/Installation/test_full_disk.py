"""An admin's daemon whose writes fail.

The failure is injected into its system calls, because few kernels for tests have disk quotas, and root is
exempt from them.
"""

import pytest
from kit import eventually


def members(host):
    return sorted(f"{member['editor']} {member['role']}" for member in host.byline("members"))


@pytest.mark.parametrize("error", ["ENOSPC", "EDQUOT"])
def test_an_admins_commands_fail_and_change_nothing_when_the_disk_is_full(lab, error):
    def takes_writes():
        status = ada.run("status")
        return status.returncode == 0 and "cannot write to its disk" not in status.stdout

    ada, _, _ = lab.newsroom("Ada", "Grace", "Linus")
    before = members(ada)
    injection = ["-e", "trace=pwrite64", "-e", f"inject=pwrite64:error={error}"]
    tracer = ada.begin("strace", "-f", "-p", ada.daemon.pid, *injection)
    eventually("strace is attached", lambda: "attached" in tracer.stderr)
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
