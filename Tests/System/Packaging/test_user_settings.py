"""The scripts work whatever the user's own settings and files are."""

import os
import shutil

from test_installer import ROOT, Scratch, run

ISOLATED = ROOT / "scripts/test.d/isolated"


class Isolation(Scratch):
    def test_tests_commit_although_the_user_signs_her_commits(self) -> None:
        settings = self.scratch / ".gitconfig"
        settings.write_text("[commit]\ngpgsign = true\n[gpg]\nprogram = false\n")
        commit = "cd; git init; git -c user.name=Ada -c user.email=a@example.org commit --allow-empty -m One"
        result = run(ISOLATED, "sh", "-ec", commit, HOME=self.scratch, GIT_CONFIG_GLOBAL=settings)
        self.assertEqual(result.returncode, 0, result)

    def test_tests_inherit_only_the_variables_that_do_not_lead_to_the_users_things(self) -> None:
        hidden = [
            "HOME", "TMPDIR", "XDG_CONFIG_HOME", "XDG_STATE_HOME", "XDG_RUNTIME_DIR", "BYLINE_HOME",
            "FORCE_COLOR", "DBUS_SESSION_BUS_ADDRESS", "DISPLAY", "GIT_DIR",
        ]
        inherited = ["BYLINE_BIN", "BYLINE_LONG_TESTS", "GIT_CONFIG_SYSTEM", "https_proxy"]
        hers = str(self.scratch / "hers")
        result = run(ISOLATED, "env", **dict.fromkeys(hidden + inherited, hers))
        names = [line.partition("=")[0] for line in result.stdout.splitlines() if line.endswith(hers)]
        self.assertCountEqual(names, inherited)

    def test_the_status_is_that_of_the_tests_and_their_home_is_deleted(self) -> None:
        result = run(ISOLATED, "sh", "-c", "cd && pwd && exit 7")
        self.assertEqual(result.returncode, 7, result)
        self.assertFalse(os.path.exists(result.stdout.strip()))


class Scripts(Scratch):
    def test_a_script_finds_its_files_with_cdpath(self) -> None:
        result = run("env", f"--chdir={ROOT}", "scripts/test", "--help", CDPATH=".")
        self.assertEqual(result.returncode, 0, result)

    def test_the_wrapper_prefers_the_clang_of_the_toolchain_to_that_of_path(self) -> None:
        for name in ("swift/lib", "swift/bin", "wrappers/bin", "path"):
            (self.scratch / name).mkdir(parents=True)
        (self.scratch / "wrappers/lib").symlink_to(self.scratch / "swift/lib")
        wrapper = shutil.copy(ROOT / "scripts/clang", self.scratch / "wrappers/bin")
        for place in ("path", "swift/bin"):
            (self.scratch / place / "clang").write_text(f"#!/bin/sh\necho {place}\n")
            (self.scratch / place / "clang").chmod(0o755)
            result = run(wrapper, "--version", PATH=f"{self.scratch}/path:{os.environ['PATH']}")
            self.assertEqual(result.stdout, f"{place}\n", result)
