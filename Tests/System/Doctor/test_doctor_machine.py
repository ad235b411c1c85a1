"""Faults of a machine's daemon, disk, clock and key."""

from pathlib import Path

from diagnosis import doctor, finding, finds, founded, init, start
from kit import ROOT, eventually
from tools import needs, succeeds

PYTHON_MEMBER = """import asyncio, sys
from editor import Editor
async def stay():
    async with Editor(sys.argv[1], "Bo", sys.argv[2]):
        await asyncio.Event().wait()
asyncio.run(stay())"""


def libfaketime():
    return next(Path("/usr/lib").glob("*-linux-gnu/faketime/libfaketimeMT.so.1"), None)


def cryptography_and_protobuf():
    return succeeds("/usr/bin/python3 -c 'import cryptography, google.protobuf'")


def test_the_doctor_reports_a_hung_daemon_bad_settings_and_a_home_open_to_other_users(lab):
    ada, _ = lab.newsroom("Ada", "Grace")
    ada.suspend()
    assert finding(ada, "daemon-hung").commands[0] == f"kill -KILL {ada.daemon.pid}"
    ada.crash()
    (ada.home / "config.toml").write_text("prot = 1\n")
    (ada.home / "identity.key").chmod(0o644)
    assert "chmod 600" in finds(ada, "bad-settings", "home-unusable").findings[1].fix


def test_the_doctor_reports_a_full_disk_whether_or_not_the_daemon_runs(lab):
    (ada,) = lab.up(1)
    fill = '! cat /dev/zero >"$BYLINE_HOME/filler"'
    ada.shell('mount -t tmpfs -o size=8m,mode=700 tmpfs "$BYLINE_HOME"')
    init(ada)
    # The socket is on that disk, which only the host sees.
    ada.launch_daemon()
    eventually("Ada's daemon answers", lambda: ada.run("status").returncode == 0)
    ada.shell(fill)
    ada.run("claim", "story")
    finds(ada, "disk-full")
    ada.shell('rm "$BYLINE_HOME/filler"')
    finds(ada)
    ada.stop_daemon()
    ada.shell(fill)
    finds(ada, "disk-full", "no-daemon")


def test_the_doctor_reports_a_stopped_watcher_and_a_folder_that_was_moved_away(lab):
    (ada,) = lab.up(1)
    init(ada)
    ada.start_daemon()
    (folder := ada.directory / "Articles").mkdir()
    ada.output("folder", "add", folder, "--share")
    assert finding(ada, "folder-problem").commands == [f"byline folder watch --home {ada.home}"]
    ada.spawn("watcher", "byline", "folder", "watch")
    # The share lies on a local disk, which is a limitation and no problem.
    assert finds(ada).checks["folders"].startswith("ok: 1 folder available. In Articles, Byline")
    folder.rename(f"{folder}.moved")
    assert str(folder) in finding(ada, "folder-problem").cause
    ada.stop_daemon()
    finds(ada, "no-daemon", "folder-problem")


@needs("faketime", libfaketime)
def test_on_every_machine_the_doctor_names_the_one_member_whose_clock_is_wrong(lab):
    ada, grace, linus = founded(lab, "Ada", "Grace", "Linus")
    ada.start_daemon()
    grace.start_daemon(LD_PRELOAD=libfaketime(), FAKETIME="+10m", FAKETIME_DONT_FAKE_MONOTONIC=1)
    linus.start_daemon()
    assert finding(ada, "clock-skew").cause.startswith("The clock of Grace on host-2 is 10 min ahead")
    assert finding(grace, "clock-skew").cause.startswith("This machine's clock is 10 min ahead")


@needs("faketime", libfaketime)
def test_a_month_later_the_only_admin_is_told_of_a_machine_that_has_stayed_silent(lab):
    ada, _ = founded(lab, "Ada", "Grace")
    ada.start_daemon()
    ada.wrapper = ["faketime", "-m", "--exclude-monotonic", "-f", "+31d"]
    later = doctor(ada)
    assert [one.machines for one in later.findings if one.code == "long-silent"] == [["Grace on host-2"]]
    assert "one-admin" in later.all_codes


def test_the_doctor_reports_a_key_copied_to_a_second_machine_and_a_members_removal(lab):
    ada, grace, copy = founded(lab, "Ada", "Grace", hosts=3)
    copy.execute("cp", "-aT", grace.home, copy.home)
    start(ada, grace)
    assert "the one at 10.77.0.2" in finds(copy, "no-daemon", "copied-key").findings[1].cause
    copy.start_daemon()
    assert finding(ada, "copied-key").machines == ["Grace on host-2"]
    assert "10.77.0.3" in finding(grace, "copied-key").cause
    copy.stop_daemon()

    ada.output("remove", "Grace", "--yes")
    assert "rejoin" in finding(grace, "daemon-warning").fix


@needs("protoc", cryptography_and_protobuf)
def test_the_doctor_names_a_member_that_runs_another_version_of_byline(lab):
    ada, bo = lab.up(2)
    init(ada)
    ada.start_daemon()
    python = ["env", f"PYTHONPATH={ROOT}/Tests/System/Network/node", "/usr/bin/python3"]
    bo.spawn("node", *python, "-c", PYTHON_MEMBER, bo.home, ada.output("invite").split()[-1])
    eventually("Bo is here", lambda: ada.presence().get("Bo") == "here", 40)
    # This node has no listener, which the doctor may report too.
    diagnosis = doctor(ada)
    note = diagnosis.findings[diagnosis.codes.index("(mixed-versions)")]
    assert "Bo on " in note.cause and "runs python" in note.cause
