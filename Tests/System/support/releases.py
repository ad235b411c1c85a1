"""The directories of Tests/Releases, with 0.9.0 before 0.10.0."""

from kit import ROOT

ALL = sorted(
    (path for path in (ROOT / "Tests/Releases").iterdir() if path.is_dir() and path.name != "ReleaseTests"),
    key=lambda path: [part.zfill(4) for part in path.name.split(".")])
# pytest would skip a test over no releases.
assert ALL, "Tests/Releases has no releases: restore it from git"
# Releases of one stored format have the same migrations.
ONE_OF_EACH_FORMAT = list(
    {tuple(file.read_text() for file in one.glob("migrations.json")): one for one in ALL}.values())
