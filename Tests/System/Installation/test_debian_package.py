"""The Debian package, on a system with its own systemd."""

import pytest
from accounts import ada, root
from debian_package import MARKS, UPGRADE, install_without_user_namespaces
from kit import eventually

pytestmark = [*MARKS, pytest.mark.alone, pytest.mark.debian13]
MAIN_PID = "systemctl --user show --property MainPID --value bylined"


def succeeds(script):
    return ada.attempt(script).returncode == 0


def check_with_debians_tools():
    # The test spends no time on compressing the package.
    root("""! command -v lintian || lintian --allow-root --fail-on error,warning .build/byline_*.deb \
        --suppress-tags uses-no-compression-for-control-tarball,uses-no-compression-for-data-tarball""")
    # Minimal images tell dpkg to skip documentation, so look into the package itself.
    files = root("dpkg-deb --contents .build/byline_*.deb")
    assert "usr/share/doc/byline/README.md" in files
    for page in ("README.md", "FAQ.md", "editor/README.md", "images/board.png"):
        assert f"usr/share/doc/byline/manual/{page}" in files
    assert "manual/contributor" not in files
    assert "usr/share/applications/byline.desktop" in files
    assert "usr/share/nautilus-python/extensions/byline/lock_feed.py" in files
    office = root("dpkg-deb --contents .build/byline-libreoffice_$(byline --version)_all.deb")
    assert "libreoffice/share/extensions/byline/META-INF/manifest.xml" in office
    assert "dbus-user-session" in root("dpkg-query --show -f '${Depends}' byline")
    forbidden = ada.attempt("systemd-run --user --wait --property PrivateUsers=yes true")
    assert forbidden.returncode == 217, "user namespaces are forbidden"
    ada("systemd-analyze security --user --threshold=65 --no-pager bylined.service")


def upgrade(token, scratch):
    watch = ada.begin("exec byline watch --plain 2>&1", scratch)
    eventually("watch has begun", lambda: "Held: budget (you)" in watch.stdout, 10)
    old = ada(MAIN_PID)
    root(f"sed -i 's/^Description=.*/& (new)/' scripts/package.d/bylined.service; {UPGRADE}")
    assert "(new)" in ada("systemctl --user show -p Description bylined"), "systemd has read the new unit"
    eventually("watch goes on with the new daemon", lambda: "the daemon is back" in watch.stdout, 10)
    assert ada(MAIN_PID) != old
    assert [lock["token"] for lock in ada.byline("locks")] == [token], "the lock outlasts the upgrade"
    assert watch.is_running
    watch.stop()


def open_document(scratch):
    """The watcher's unit runs at login, and sees the editor's programs."""
    vim = ada.begin("tail -f /dev/null | vim --not-a-term -u NONE -N Articles/a.md", scratch)
    eventually("opening claims it", lambda: succeeds("byline check Articles/a.md"), 20)
    vim.process.terminate()


def crash():
    """The installed daemon, confined and not dumpable, logs a backtrace that names functions."""
    def is_symbolicated():
        # The commands of Troubleshooting.md.
        names = root.attempt(r"""journalctl _COMM=bylined | grep -oP 'bylined\(\+\K0x\w+' |
            addr2line --functions --exe /usr/lib/debug/usr/bin/bylined.debug""").stdout
        return "CrashReport" in names and ("dispatch" in names or "main" in names.splitlines())

    def is_restarted():
        return ada(MAIN_PID) not in ("0", old) and succeeds("byline check budget")

    old = ada(MAIN_PID)
    root(f"kill -SEGV {old}; apt-get install ./.build/byline-dbgsym_$(byline --version)+2_*.deb")
    eventually("the backtrace leads from the signal handler to main", is_symbolicated, 10)
    eventually("systemd restarts the daemon", is_restarted, 20)


def remove():
    root("apt-get remove --yes byline")
    assert ada.attempt("pgrep --exact bylined").returncode == 1
    assert "folder watch" not in ada.attempt("pgrep --list-full --exact byline").stdout
    purge = root("apt-get purge --yes byline 2>&1")
    assert "~/.local/state/byline" in purge and "/var/lib/byline" in purge
    root("test -f /var/lib/byline/identity.key")
    assert root("find /etc/systemd -name 'byline*'") == ""
    assert "identity.key" in ada("ls ~/.local/state/byline")


def test_an_editor_has_the_daemon_at_every_login_through_an_upgrade_until_it_is_removed(scratch):
    install_without_user_namespaces()
    check_with_debians_tools()

    before = ada.attempt("byline; systemctl --user is-failed bylined").stdout
    assert "byline join" in before
    assert "inactive" in before, "no newsroom, no daemon"
    assert "byline daemon start" in ada("byline init Gazette --name Ada")
    # The first command starts the daemon.
    token = ada.byline("claim budget")["lock"]["token"]
    assert "now claims it" in ada("mkdir Articles; touch Articles/a.md; byline folder add Articles --share")

    root("loginctl terminate-user ada")
    eventually("a new login starts it", lambda: succeeds("systemctl --user is-active bylined"), 20)
    root(f"echo {ada('byline invite').split()[-1]} | byline daemon install --peer 127.0.0.1:7947")
    spare = root.byline("status")["pid"]
    upgrade(token, scratch)
    assert root.byline("status")["pid"] != spare, "the upgrade restarts it"
    open_document(scratch)
    crash()
    remove()
