"""What the doctor says about a newsroom with a shared folder."""

from pathlib import Path

from diagnosis import finding, finds, restart
from harness import PROGRAMS


def test_a_colleague_with_an_old_release_is_named_and_still_shares_locks(folder):
    ada, grace = folder("--share")
    # The same daemon, but with the old number: building a release takes too long.
    current = grace.host.output("--version").split()[-1]
    # A number of another length would shift the rest of the program.
    number = f"0.{'5'.zfill(len(current) - 4)}.0"
    old = grace.home / "bylined"
    old.write_bytes(Path(PROGRAMS, "bylined").read_bytes().replace(current.encode(), number.encode()))
    old.chmod(0o755)
    grace.host.wrapper += ["env", f"PATH={grace.home}"]
    restart(grace.host)
    finds(ada.host, "(mixed-versions)")
    status = ada.sh("byline status --json")
    assert "unsupportedMember" in status and f"Byline {number}" in status
    assert '"state":"protected"' in status
    assert grace.host.answer("claim", "story", "--wait", "20s")["outcome"] == "held"
    assert ada.host.answer("claim", "story")["outcome"] == "refused"


def test_a_missing_folder_is_a_note_for_an_editor_and_a_problem_for_a_host(folder):
    ada, _ = folder("--share")
    ada.sh("byline folder remove .")
    finds(ada.host, "(unprotected)")
    ada.sh("byline seats enable")
    assert "Articles" in finding(ada.host, "guest-problem").fix
    assert "You have declined" in ada.sh("byline folder decline Articles")
    finds(ada.host)


def test_another_python3_on_path_is_reported_only_if_the_libreoffice_extension_is_installed(folder):
    ada, _ = folder("--share")
    ada.sh('ln -s /usr/bin/python3 "$HOME"')
    ada.host.wrapper += ["sh", "-c", 'PATH=$HOME:$PATH; exec "$@"', "-"]
    finds(ada.host)
    ada.host.shell('cd /usr/lib/libreoffice/share; mount -t tmpfs none .; mkdir -p "$PWD/extensions/byline"')
    assert finding(ada.host, "libreoffice-python").cause.startswith(str(ada.home))
