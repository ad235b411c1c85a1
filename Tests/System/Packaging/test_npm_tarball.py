"""The npm tarball of byline-redux. test_installer.py checks that it is installed with the other files."""

import json
import os
import pathlib
import shutil
import subprocess
import tarfile
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
SCRIPT = "scripts/package.d/npm-tarball"
MODULE = "Sources/Web/redux"


class NpmTarball(unittest.TestCase):
    def setUp(self):
        self.scratch = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.scratch)
        self.tarball = self.scratch / "byline-redux.tgz"
        subprocess.run([ROOT / SCRIPT, self.tarball], check=True)

    def test_it_has_the_whole_module_with_its_types_and_the_license(self):
        with tarfile.open(self.tarball) as archive:
            packed = {one.name: archive.extractfile(one).read() for one in archive if one.isfile()}
        module = ROOT / MODULE
        files = {path.relative_to(module): path for path in module.rglob("*") if path.is_file()}
        files["LICENSE"] = ROOT / "LICENSE"
        self.assertEqual(sorted(packed), sorted(f"package/{name}" for name in files))
        for name, path in files.items():
            self.assertEqual(packed[f"package/{name}"], path.read_bytes(), name)
        for entry in json.loads(packed["package/package.json"])["exports"].values():
            self.assertLessEqual({"package" + entry[kind][1:] for kind in ("types", "default")}, set(packed))

    def test_another_clone_gives_the_same_bytes(self):
        clone = self.scratch / "another clone"
        shutil.copytree(ROOT / MODULE, clone / MODULE)
        (clone / SCRIPT).parent.mkdir(parents=True)
        for name in (SCRIPT, "LICENSE"):
            shutil.copy(ROOT / name, clone / name)
        for path in clone.rglob("*"):
            path.chmod(path.stat().st_mode & 0o700)
            os.utime(path, (1e9, 1e9))
        subprocess.run([clone / SCRIPT, "other.tgz"], cwd=clone, env=os.environ | {"TZ": "JST-9"}, check=True)
        self.assertEqual((clone / "other.tgz").read_bytes(), self.tarball.read_bytes())
