"""`need_packages` with the real apt-get, which has its own root directory and a stand-in for dpkg."""

import fcntl
import hashlib
import os
import shutil
import subprocess
import unittest

from test_installer import ROOT, Scratch, run

LOCKS = ("lib/apt/lists/lock", "cache/apt/archives/lock", "lib/dpkg/lock-frontend", "lib/dpkg/lock")
PACKAGE = f"""Package: byline-stub
Version: 1
Architecture: all
Filename: stub.deb
Size: 4
SHA256: {hashlib.sha256(b"stub").hexdigest()}
"""


@unittest.skipUnless(shutil.which("apt-get"), "needs apt-get")
class Apt(Scratch):
    def setUp(self):
        super().setUp()
        for name, text in {
            "apt.conf": f'Dir "{self.scratch}"; Dir::Bin::dpkg "{self.scratch}/bin/dpkg";\n',
            "bin/dpkg": '#!/bin/sh\necho "$@" >>"$0.log"\n',
            "bin/sudo": '#!/bin/sh\nexec "$@"\n',
            "etc/apt/sources.list": f"deb [trusted=yes] copy:{self.scratch}/repository ./\n",
            "repository/Packages": PACKAGE,
            "repository/stub.deb": "stub",
            "var/lib/dpkg/status": "",
            "var/log/apt/history.log": "",
            **{f"var/{lock}": "" for lock in LOCKS},
        }.items():
            (self.scratch / name).parent.mkdir(parents=True, exist_ok=True)
            (self.scratch / name).write_text(text)
            (self.scratch / name).chmod(0o755)
        self.log = self.scratch / "bin/dpkg.log"
        self.variables = {
            "APT_CONFIG": str(self.scratch / "apt.conf"),
            "PATH": f"{self.scratch}/bin:{os.environ['PATH']}",
            "NONINTERACTIVE": "",
        }

    def command(self, sleep="exit 99", package="byline-stub"):
        script = f'source "$0"; sleep() {{ {sleep}; }}; need_packages {package}'
        return ["bash", "-euo", "pipefail", "-c", script, ROOT / "scripts/lib.sh"]

    def hold(self, lock):
        file = (self.scratch / "var" / lock).open("w")
        self.addCleanup(file.close)
        fcntl.lockf(file, fcntl.LOCK_EX)
        return file

    def test_it_says_that_it_waits_for_each_lock_and_installs_once_that_is_free(self):
        for lock in LOCKS:
            with self.subTest(lock), self.hold(lock) as file:
                self.log.write_text("")
                with subprocess.Popen(
                    self.command(sleep="echo sleeping; read -r"), env=os.environ | self.variables, text=True,
                    stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                ) as script:
                    script.stdout.readline()
                    file.close()
                    errors = script.communicate("\n")[1]
                self.assertEqual(script.returncode, 0, errors)
                self.assertRegex(errors, f"waiting .*/{lock}:")
                self.assertNotIn("warning", errors)
                self.assertIn("--unpack", self.log.read_text())

    def test_it_gives_up_after_ten_minutes_and_blames_no_repository(self):
        self.hold(LOCKS[0])
        result = run(*self.command(sleep="SECONDS=$((SECONDS + 600))"), **self.variables)
        self.assert_fails(result, 1, "still locked")
        self.assertNotIn("warning", result.stderr)

    def test_a_dead_repository_is_a_warning_and_only_a_failed_installation_is_an_error(self):
        with (self.scratch / "etc/apt/sources.list").open("a") as sources:
            sources.write(f"deb copy:{self.scratch}/dead ./\n")
        result = run(*self.command(), **self.variables)
        self.assert_fails(result, 0, "/dead", "warning: apt-get update failed")
        self.assertIn("--unpack", self.log.read_text())
        result = run(*self.command(package="byline-absent"), **self.variables)
        self.assert_fails(result, 1, "apt-get install failed")
