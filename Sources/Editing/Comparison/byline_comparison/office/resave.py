"""Has a private Writer without a window save a copy of an ODT. It needs no python3-uno."""

import contextlib
import hashlib
import os
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path

# Half of the time that a merge may take.
RESAVE_SECONDS = 30
SETTINGS = """<oor:items xmlns:oor="http://openoffice.org/2001/registry">
<item oor:path="/org.openoffice.Office.Common/Security/Scripting">
  <prop oor:name="DisableMacrosExecution"><value>true</value></prop>
  <prop oor:name="BlockUntrustedRefererLinks"><value>true</value></prop>
</item>
<item oor:path="/org.openoffice.Office.Writer/Content/Update">
  <prop oor:name="Link"><value>0</value></prop>
</item>
</oor:items>
"""


def socket_of(profile: Path) -> Path:
    """LibreOffice ignores TMPDIR for this socket, and leaves it behind when it is killed."""
    digest = hashlib.md5(profile.as_uri().encode("utf-16-le"), usedforsecurity=False).digest()
    return Path(f"/tmp/OSL_PIPE_{os.getuid()}_SingleOfficeIPC_{''.join(f'{byte:x}' for byte in digest)}")


def convert(program: str, source: Path, seconds: float) -> bool:
    """Writes SOURCE.odt. In any other directory, relative links would change."""
    scratch = source.parent
    profile = scratch / "profile"
    (profile / "user").mkdir(parents=True)
    (profile / "user/registrymodifications.xcu").write_text(SETTINGS)
    environment = {
        **{name: value for name, value in os.environ.items() if name.startswith(("LANG", "LC_"))},
        "PATH": "/usr/bin:/bin", "HOME": str(scratch), "TMPDIR": str(scratch),
        "BUNDLED_EXTENSIONS": (scratch / "no-extensions").as_uri(),
    }
    # `timeout` ends Writer even if this process is killed.
    command = [
        "timeout", "--signal=KILL", str(seconds), program, f"-env:UserInstallation={profile.as_uri()}",
        "--headless", "--norestore", "--infilter=writer8", "--convert-to", "odt:writer8", source.name,
    ]
    process = subprocess.Popen(
        command, env=environment, cwd=scratch, start_new_session=True,
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    try:
        process.communicate()
    except BaseException:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        # The output ends when the last of Writer's processes has.
        process.communicate()
        raise
    finally:
        socket_of(profile).unlink(missing_ok=True)
    return process.returncode == 0


def resave(data: bytes, seconds: float = RESAVE_SECONDS) -> bytes | None:
    """Returns None if Writer is missing, fails or takes too long."""
    program = shutil.which("soffice") or shutil.which("libreoffice")
    if not program:
        return None
    with contextlib.suppress(OSError), tempfile.TemporaryDirectory(prefix="byline-resave-") as scratch:
        source = Path(scratch, "text").resolve()
        source.write_bytes(data)
        if convert(program, source, seconds):
            return source.with_suffix(".odt").read_bytes()
    return None
