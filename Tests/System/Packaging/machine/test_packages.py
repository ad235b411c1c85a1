"""Installs, upgrades and removes each format, on a machine with its own systemd.

It needs root, and the files that `scripts/test --all` writes into .build/packages.
"""

import json
import os
import pathlib
import shutil
import subprocess
import time
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[4]
PACKAGES = ROOT / ".build/packages"
MACHINE = ROOT / "scripts/machine"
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
OFFICE = pathlib.Path("/usr/lib/libreoffice")
needs_office = unittest.skipUnless((OFFICE / "program/pythonloader.py").exists(), "needs python3-uno")


def machine(*arguments):
    environment = {"LAB_NAME": f"p{os.getpid()}"} | os.environ
    return subprocess.run([MACHINE, *arguments], env=environment, capture_output=True, text=True, timeout=300)


def output_of(result):
    assert result.returncode == 0, result
    return result.stdout.strip()


def root(command):
    return output_of(machine("exec", "bash", "-ec", command))


def ada(command):
    return output_of(machine("login", "ada", f"set -e; PATH=~/.local/bin:$PATH; {command}"))


def eventually(what, probe):
    end = time.monotonic() + 60
    while not probe():
        assert time.monotonic() < end, f"not within a minute: {what}"
        time.sleep(0.2)


def processes():
    """The ids of all daemons and watchers."""
    return set(root("pgrep --exact 'bylined?' || true").split())


def unit_states():
    return ada("systemctl --user is-active bylined byline-folders || true").split()


class Files(unittest.TestCase):
    def test_the_checksums_cover_every_file(self):
        lines = output_of(subprocess.run(
            ["sha256sum", "--check", "SHA256SUMS"], cwd=PACKAGES, capture_output=True, text=True))
        names = sorted(path.name for path in PACKAGES.glob("byline*"))
        self.assertEqual(sorted(lines.splitlines()), sorted(f"{name}: OK" for name in names))
        self.assertEqual({name.rpartition(".")[2] for name in names}, {"deb", "gz", "rpm"})

    def test_the_rpm_requires_sonames_and_no_package(self):
        (package,) = PACKAGES.glob("byline-[0-9]*.rpm")
        needs = subprocess.check_output(["rpm", "--query", "--requires", "--package", package], text=True)
        self.assertIn("libavahi-core.so.7", needs)
        kinds = ("/", "config(", "rpmlib(", "rtld(")
        packages = [one for one in needs.splitlines() if ".so" not in one and not one.startswith(kinds)]
        self.assertEqual(packages, [])

    @unittest.skipUnless(shutil.which("rpmlint"), "needs rpmlint")
    def test_rpmlint_finds_nothing(self):
        filters = ROOT / "scripts/package.d/byline.rpmlintrc"
        command = ["rpmlint", "--strict", "--rpmlintrc", filters, *PACKAGES.glob("*.rpm")]
        result = subprocess.run(command, capture_output=True, text=True)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)


@unittest.skipUnless(machine("check").returncode == 0, "needs systemd-container, and overlays")
class Installed(unittest.TestCase):
    def setUp(self):
        self.addCleanup(machine, "down")
        output_of(machine("up"))
        root(PREPARATION)

    def live_through(self, administer, install, upgrade, remove, has_always_on=True):
        administer(install)
        ada("byline init Gazette --name Ada; mkdir Articles; byline daemon start")
        ada("byline folder add Articles --share")
        token = json.loads(ada("byline claim budget --json"))["lock"]["token"]
        if has_always_on:
            code = json.loads(ada("byline invite --json"))["code"]
            root(f"echo {code} | byline daemon install --peer 127.0.0.1:7947")
        count = 3 if has_always_on else 2
        eventually("the daemons and the watcher run", lambda: len(processes()) == count)

        old = processes()
        administer(upgrade)
        eventually("all have restarted", lambda: len(processes() - old) == count)
        self.assertEqual(processes() & old, set())
        self.assertEqual([lock["token"] for lock in json.loads(ada("byline locks --json"))], [token])

        if administer is root:
            root(LATE_HOME)
            self.assertEqual(unit_states(), ["inactive", "inactive"])
            ada(START_DESKTOP)
            self.assertEqual(unit_states(), ["active", "active"])

        administer(remove)
        self.assertEqual(processes(), set())
        places = "/usr /etc ~ada/.local/bin ~ada/.local/share"
        self.assertEqual(root(f"find {places} -xdev -iname '*byline*' 2>/dev/null || true"), "")
        administer(install)
        self.assertEqual([lock["token"] for lock in json.loads(ada("byline locks --json"))], [token])

    def test_the_tarball_for_all_users(self):
        installer = "/opt/download/install"
        self.live_through(root, installer, installer, f"{installer} --uninstall")

    def test_the_tarball_for_one_user(self):
        refused = machine("login", "ada", "/opt/download/install")
        self.assertIn("needs root", refused.stderr)
        installer = "/opt/download/install --user"
        self.live_through(ada, installer, installer, f"{installer} --uninstall", has_always_on=False)

    def test_the_rpm(self):
        # Debian's rpm has no record of the installed libraries.
        rpm = "rpm --nodeps --dbpath /var/lib/rpm-test"
        self.live_through(
            root, f"{rpm} --install /opt/download/*.rpm", f"{rpm} --upgrade /opt/download/newer/*.rpm",
            f"{rpm} --erase byline byline-libreoffice")

    def test_the_deb(self):
        install = "dpkg --install .build/packages/byline_*.deb"
        self.live_through(root, install, install, "dpkg --purge byline")

    def install_with_a_folder(self):
        root("/opt/download/install")
        ada("byline init Gazette --name Ada; mkdir Articles; byline daemon start")
        ada("byline folder add Articles --share")

    def test_the_daemon_starts_by_itself_once_a_full_disk_has_room(self):
        self.install_with_a_folder()
        root(FULL_DISK)
        restarts = "systemctl --user show --property NRestarts --value bylined"
        eventually("systemd tries more than five times", lambda: int(ada(restarts)) > 5)
        status = json.loads(ada("byline daemon status --json || true"))
        ada("rm -f filler")
        eventually("both run", lambda: unit_states() == ["active", "active"])
        self.assertEqual(status["unit"]["state"], "failed")

    def test_after_a_late_home_the_command_starts_the_watcher_too(self):
        self.install_with_a_folder()
        root(LATE_HOME)
        ada("byline daemon start")
        self.assertEqual(unit_states(), ["active", "active"])

    def test_the_units_outlast_the_desktop_and_stay_masked_in_a_late_home(self):
        self.install_with_a_folder()
        ada(START_DESKTOP)
        ada("systemctl --user stop desktop graphical-session.target")
        self.assertEqual(unit_states(), ["active", "active"])
        ada("systemctl --user mask bylined byline-folders")
        root(LATE_HOME)
        ada(START_DESKTOP)
        self.assertEqual(unit_states(), ["inactive", "inactive"])

    def test_the_watcher_sees_reads_under_its_unit(self):
        root("/opt/download/install")
        ada("byline init Gazette --name Ada; mkdir -p Articles/.stfolder; echo draft >Articles/story.md")
        ada("byline daemon start; byline folder add Articles --copy --write-ignores")
        eventually("it watches", lambda: json.loads(ada("byline folder list --json"))["folders"][0]["files"])
        # Ada opens the story, Syncthing brings Grace's text, and Ada saves her old window.
        ada("""cd Articles; cat story.md; sleep 4
            echo grace >.syncthing.story.md.tmp; mv .syncthing.story.md.tmp story.md; sleep 4
            echo ada >story.md""")
        log = "journalctl --quiet _SYSTEMD_USER_UNIT=byline-folders.service"
        eventually("Ada is warned", lambda: "lacks the changes that arrived" in root(log))

    def test_another_prefix_leaves_the_running_daemon_alone(self):
        root("/opt/download/install")
        ada("byline init Gazette --name Ada; byline daemon start")
        old = processes()
        for option in ("", "--uninstall"):
            root(f"/opt/download/install --prefix /opt/trial {option}")
        self.assertEqual(processes(), old)

    @needs_office
    def test_libreoffice_lists_the_extension_until_it_is_removed(self):
        listing = f"timeout 200 {OFFICE}/program/unopkg list"
        for administer, options, scope in ((ada, "--user", ""), (root, "", "--bundled")):
            with self.subTest(scope):
                administer(f"/opt/download/install {options} --libreoffice; /opt/download/install {options}")
                self.assertIn("org.byline.libreoffice", ada(f"{listing} {scope}"))
                administer(f"/opt/download/install {options} --uninstall")
                self.assertNotIn("org.byline.libreoffice", ada(f"{listing} {scope}"))
