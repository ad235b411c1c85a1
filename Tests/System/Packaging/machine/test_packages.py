"""Installs, upgrades and removes each format, on a machine with its own systemd.

It needs root, and the files that `scripts/test --all` writes into .build/packages.
"""

import json

import kit
import pytest
from accounts import Account, ada, root
from kit import ROOT, eventually
from tools import needs

pytestmark = [pytest.mark.release, pytest.mark.package, pytest.mark.alone]
PACKAGES = ROOT / ".build/packages"
# Other distributions lack Debian's helpers for systemd.
PREPARATION = """
rm -f /usr/bin/deb-systemd-*
mkdir /opt/download
tar -xf .build/packages/byline-*.tar.gz -C /opt/download --strip-components 1
cp .build/packages/*.rpm /opt/download
cp -r .build/packages/newer /opt/download
useradd --create-home --shell /bin/bash ada
loginctl enable-linger ada
"""
# Ada's systemd starts while an empty directory stands in for her home.
LATE_HOME = """
systemctl stop user@$(id -u ada)
mount -t tmpfs tmpfs ~ada
systemctl start user@$(id -u ada)
systemctl --user --machine ada@ start default.target
umount --lazy ~ada
"""
START_DESKTOP = """
systemd-run --user --unit desktop --property BindsTo=graphical-session.target \
    --property After=graphical-session.target sleep infinity
"""
# The home moves to a small disk, which is full when Ada's systemd starts.
FULL_DISK = """
systemctl stop user@$(id -u ada)
mv ~ada /var/tmp/saved
mkdir ~ada
mount -t tmpfs -o size=16M tmpfs ~ada
cp -aT /var/tmp/saved ~ada
cat /dev/zero >~ada/filler || true
systemctl start user@$(id -u ada)
"""
OFFICE = "/usr/lib/libreoffice"


@pytest.fixture
def downloads(system, monkeypatch):
    monkeypatch.setattr(Account, "seconds", 300)
    root(PREPARATION)


def processes():
    """The ids of all daemons and watchers."""
    return set(root("pgrep --exact 'bylined?' || true").split())


def tokens():
    return [lock["token"] for lock in ada.byline("locks")]


def output(*command):
    return kit.output_of(kit.run(command, cwd=PACKAGES, timeout=None))


def test_the_checksums_cover_every_file():
    names = [path.name for path in PACKAGES.glob("byline*")]
    lines = output("sha256sum", "--check", "SHA256SUMS").splitlines()
    assert sorted(lines) == sorted(f"{name}: OK" for name in names)
    assert {name.rpartition(".")[2] for name in names} == {"deb", "gz", "rpm"}


def test_the_rpm_requires_sonames_and_no_package():
    (package,) = PACKAGES.glob("byline-[0-9]*.rpm")
    required = output("rpm", "--query", "--requires", "--package", package)
    assert "libavahi-core.so.7" in required
    kinds = ("/", "config(", "rpmlib(", "rtld(")
    assert [one for one in required.splitlines() if ".so" not in one and not one.startswith(kinds)] == []


@needs("rpmlint")
def test_rpmlint_finds_nothing():
    filters = ROOT / "scripts/package.d/byline.rpmlintrc"
    output("rpmlint", "--strict", "--rpmlintrc", filters, *PACKAGES.glob("*.rpm"))


def live_through(administer, install, upgrade, remove, has_always_on=True):
    administer(install)
    ada("byline init Gazette --name Ada; mkdir Articles; byline daemon start")
    ada("byline folder add Articles --share")
    token = ada.byline("claim budget")["lock"]["token"]
    if has_always_on:
        code = ada.byline("invite")["code"]
        root(f"echo {code} | byline daemon install --peer 127.0.0.1:7947")
    count = 3 if has_always_on else 2
    eventually("the daemons and the watcher run", lambda: len(processes()) == count)

    old = processes()
    administer(upgrade)
    eventually("all have restarted", lambda: len(processes() - old) == count)
    assert processes() & old == set()
    assert tokens() == [token]

    if administer is root:
        root(LATE_HOME)
        assert ada.unit_states() == ["inactive", "inactive"]
        ada(START_DESKTOP)
        assert ada.unit_states() == ["active", "active"]

    administer(remove)
    assert processes() == set()
    places = "/usr /etc ~ada/.local/bin ~ada/.local/share"
    assert root(f"find {places} -xdev -iname '*byline*' 2>/dev/null || true") == ""
    administer(install)
    assert tokens() == [token]


def test_the_tarball_for_all_users(downloads):
    installer = "/opt/download/install"
    live_through(root, installer, installer, f"{installer} --uninstall")


def test_the_tarball_for_one_user(downloads):
    refused = ada.attempt("/opt/download/install")
    assert "needs root" in refused.stderr
    installer = "/opt/download/install --user"
    live_through(ada, installer, installer, f"{installer} --uninstall", has_always_on=False)


def test_the_rpm(downloads):
    # Debian's rpm has no record of the installed libraries.
    rpm = "rpm --nodeps --dbpath /var/lib/rpm-test"
    live_through(
        root, f"{rpm} --install /opt/download/*.rpm", f"{rpm} --upgrade /opt/download/newer/*.rpm",
        f"{rpm} --erase byline byline-libreoffice")


def test_the_deb(downloads):
    install = "dpkg --install .build/packages/byline_*.deb"
    live_through(root, install, install, "dpkg --purge byline")


def install_with_a_folder():
    root("/opt/download/install")
    ada("byline init Gazette --name Ada; mkdir Articles; byline daemon start")
    ada("byline folder add Articles --share")


def test_the_daemon_starts_by_itself_once_a_full_disk_has_room(downloads):
    install_with_a_folder()
    root(FULL_DISK)
    restarts = "systemctl --user show --property NRestarts --value bylined"
    eventually("systemd tries more than five times", lambda: int(ada(restarts)) > 5)
    status = json.loads(ada("byline daemon status --json || true"))
    ada("rm -f filler")
    eventually("both run", lambda: ada.unit_states() == ["active", "active"])
    assert status["unit"]["state"] == "failed"


def test_after_a_late_home_the_command_starts_the_watcher_too(downloads):
    install_with_a_folder()
    root(LATE_HOME)
    ada("byline daemon start")
    assert ada.unit_states() == ["active", "active"]


def test_the_units_outlast_the_desktop_and_stay_masked_in_a_late_home(downloads):
    install_with_a_folder()
    ada(START_DESKTOP)
    ada("systemctl --user stop desktop graphical-session.target")
    assert ada.unit_states() == ["active", "active"]
    ada("systemctl --user mask bylined byline-folders")
    root(LATE_HOME)
    ada(START_DESKTOP)
    assert ada.unit_states() == ["inactive", "inactive"]


def test_the_watcher_sees_reads_under_its_unit(downloads):
    root("/opt/download/install")
    ada("byline init Gazette --name Ada; mkdir -p Articles/.stfolder; echo draft >Articles/story.md")
    ada("byline daemon start; byline folder add Articles --copy --write-ignores")
    eventually("it watches", lambda: ada.byline("folder list")["folders"][0]["files"])
    # Ada opens the story, Syncthing brings Grace's text, and Ada saves her old window.
    ada("""cd Articles; cat story.md; sleep 4
        echo grace >.syncthing.story.md.tmp; mv .syncthing.story.md.tmp story.md; sleep 4
        echo ada >story.md""")
    log = "journalctl --quiet _SYSTEMD_USER_UNIT=byline-folders.service"
    eventually("Ada is warned", lambda: "lacks the changes that arrived" in root(log))


def test_another_prefix_leaves_the_running_daemon_alone(downloads):
    root("/opt/download/install")
    ada("byline init Gazette --name Ada; byline daemon start")
    old = processes()
    for option in ("", "--uninstall"):
        root(f"/opt/download/install --prefix /opt/trial {option}")
    assert processes() == old


@needs(f"{OFFICE}/program/pythonloader.py")
def test_libreoffice_lists_the_extension_until_it_is_removed(downloads):
    listing = f"timeout 200 {OFFICE}/program/unopkg list"
    for administer, options, scope in ((ada, "--user", ""), (root, "", "--bundled")):
        administer(f"/opt/download/install {options} --libreoffice; /opt/download/install {options}")
        assert "org.byline.libreoffice" in ada(f"{listing} {scope}"), scope
        administer(f"/opt/download/install {options} --uninstall")
        assert "org.byline.libreoffice" not in ada(f"{listing} {scope}"), scope
