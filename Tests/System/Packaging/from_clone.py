"""A clone is built and installed, and then deleted. Two daemons from that installation meet.

With BYLINE_BIN, the clone installs those programs instead of building its own.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[3] / "scripts"))

import kit  # noqa: E402

with tempfile.TemporaryDirectory(prefix="byline-") as directory:
    clone, prefix = Path(directory, "clone"), Path(directory, "prefix")
    subprocess.run(["git", "clone", "--quiet", kit.ROOT.as_uri(), clone], check=True)
    subprocess.run([clone / "scripts/bootstrap"], check=True)
    subprocess.run([clone / "scripts/install", "--prefix", prefix], check=True)
    shutil.rmtree(clone)
    ada, grace = (kit.Machine(one, prefix / "bin", Path(directory, one, "home")) for one in ("Ada", "Grace"))
    try:
        kit.newsroom(ada, grace)
        ada.byline("claim", "budget", "--wait")
        kit.eventually("Grace sees Ada's lock", lambda: grace.byline("locks"))
        grace.output("claim", "budget", status=3)
        subprocess.run([kit.ROOT / "scripts/install", "--prefix", prefix, "--uninstall"], check=True)
        assert [one.daemon.wait(60) for one in (ada, grace)] == [0, 0], "the removal stops the daemons"
    finally:
        kit.end_children()
print("two daemons met" + (", with the programs of BYLINE_BIN" if os.environ.get("BYLINE_BIN") else ""))
