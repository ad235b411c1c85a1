"""A real Syncthing conflict of an ODT, from Ada's notification to LibreOffice's comparison."""

import hashlib
import io
import os
import pathlib
import re
import subprocess
import zipfile

from harness import ROOT, main, start
from notifications import Notifications
from screen import Screen, patiently

NAME = "budget.odt"
ARTICLE = f"Articles/{NAME}"
ODF = "urn:oasis:names:tc:opendocument:xmlns"
MEDIA_TYPE = "application/vnd.oasis.opendocument.text"
MANIFEST = f"""<manifest:manifest xmlns:manifest="{ODF}:manifest:1.0">
<manifest:file-entry manifest:full-path="/" manifest:media-type="{MEDIA_TYPE}"/>
<manifest:file-entry manifest:full-path="content.xml" manifest:media-type="text/xml"/></manifest:manifest>"""
CONTENT = f"""<office:document-content xmlns:office="{ODF}:office:1.0" xmlns:text="{ODF}:text:1.0">
<office:body><office:text><text:p>The council %s the budget.</text:p></office:text></office:body>
</office:document-content>"""
# Syncthing contacts only the other lab host.
SYNCTHING = """<configuration version="36">
<folder id="articles" path="{folder}" type="sendreceive" rescanIntervalS="2">
<minDiskFree unit="%">0</minDiskFree><maxConflicts>10</maxConflicts>{devices}</folder>
{devices}<gui enabled="false"/><options><listenAddress>tcp://10.77.0.{number}:22000</listenAddress>
<globalAnnounceEnabled>false</globalAnnounceEnabled><localAnnounceEnabled>false</localAnnounceEnabled>
<relaysEnabled>false</relaysEnabled><natEnabled>false</natEnabled><urAccepted>-1</urAccepted>
<crashReportingEnabled>false</crashReportingEnabled><autoUpgradeIntervalH>0</autoUpgradeIntervalH>
<stunKeepaliveStartS>0</stunKeepaliveStartS><reconnectionIntervalS>5</reconnectionIntervalS>
</options></configuration>"""


def document(verb):
    members = {"mimetype": MEDIA_TYPE, "META-INF/manifest.xml": MANIFEST, "content.xml": CONTENT % verb}
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        for name, content in members.items():
            archive.writestr(zipfile.ZipInfo(name), content)
    return data.getvalue()


def revision(verb):
    return hashlib.sha256(document(verb)).hexdigest()[:16]


def start_syncthing(screen, machines):
    devices = ""
    for machine in machines:
        home = f"--home={machine.scratch}/syncthing"
        screen.run("syncthing", "generate", home, "--no-default-folder", "--skip-port-probing")
        device = screen.run("syncthing", "serve", home, "--device-id").stdout.strip()
        devices += f'<device id="{device}"><address>tcp://10.77.0.{machine.number}:22000</address></device>'
    for machine in machines:
        home = machine.scratch / "syncthing"
        settings = SYNCTHING.format(folder=machine.folder, number=machine.number, devices=devices)
        (home / "config.xml").write_text(settings)
        start([
            ROOT / "scripts/lab", "exec", str(machine.number), "env", "STMONITORED=1", f"HOME={home}",
            "syncthing", "serve", f"--home={home}", "--no-browser", "--no-restart", "--no-upgrade",
        ], stdout=subprocess.DEVNULL)


def watch(machine):
    machine.story.unlink()
    (machine.folder / ".stfolder").mkdir()
    (machine.folder / NAME).write_bytes(document("debates"))
    for name in (NAME, ".byline"):
        os.utime(machine.folder / name, (1e9, 1e9))
    output(machine, "folder", "add", ".", "--copy", "--write-ignores")
    machine.start("folder", "watch", stdout=subprocess.DEVNULL)
    patiently("it watches", lambda: machine.byline("folder", "list")["folders"][0]["files"])


def output(machine, *arguments):
    result = machine.run(*arguments)
    assert result.returncode == 0, result
    return result.stdout


def edit(machine, verb, colleague):
    def is_kept(text):
        return revision(text) in machine.run("versions", NAME, "--json").stdout

    machine.byline("claim", NAME, "--wait")
    patiently("the first text is kept", lambda: is_kept("debates"))
    (machine.folder / NAME).write_bytes(document(verb))
    patiently("the save is kept", lambda: is_kept(verb))
    patiently("the save is known", lambda: revision(verb) in str(colleague.lock(ARTICLE)))
    machine.byline("release", NAME)


def sees_conflict(machine, file_author, other_author):
    """Returns the conflict file, once the conflict names both authors."""
    def probe():
        texts = {text["place"]: text for one in machine.byline("conflicts") for text in one["texts"]}
        authors = {place: text.get("author", "").split(" on ")[0] for place, text in texts.items()}
        return authors == {"file": file_author, "conflictFile": other_author} and texts

    texts = patiently(f"host {machine.number} lists the conflict", probe)
    assert [one["article"] for one in machine.byline("conflicts")] == [ARTICLE]
    for place, verb in (("file", "rejects"), ("conflictFile", "approves")):
        assert texts[place]["revision"] == revision(verb) and texts[place]["at"], texts
        assert pathlib.Path(texts[place]["path"]).read_bytes() == document(verb), texts
    return pathlib.Path(texts["conflictFile"]["path"])


def is_warned(machine, conflict_file):
    return any(conflict_file.name in warning for warning in machine.byline("status")["warnings"])


def compare_from_notification(screen, notifications):
    notification = notifications.sees("the conflict is reported", lambda one: "sync-conflict" in one.text)
    assert "Grace" in notification.text and re.search(r"\d\d:\d\d", notification.text), notification
    assert not re.search(r"`|byline \w|[0-9a-f]{16}|token", notification.text), notification
    notifications.press(notification, "Compare")
    screen.sees_window("Untitled.*Writer")
    screen.sees_window("Manage Changes")
    notifications.sees("the comparison is complete", lambda one: "Mark as resolved" in one.keys_by_label)
    screen.photograph("conflict")


def compare_by_command(screen, ada, conflict_file):
    for other in ((), (conflict_file,), (revision("approves")[:8],)):
        assert "The council [-approves-]{+rejects+} the budget." in output(ada, "diff", NAME, *other)
    assert "[-debates-]{+rejects+}" in output(ada, "diff", NAME, revision("debates"))
    result = screen.run("byline", "compare", ada.folder / NAME)
    assert re.search("Accept keeps .*Grace.*\nReject keeps .*you", result.stdout), result
    patiently("a second comparison opens", lambda: len(screen.windows("Untitled.*Writer")) == 2)


def syncthing(ada, grace):
    with Screen(ada.scratch, ada.environment) as screen:
        notifications = Notifications(screen)
        ada.stop_daemon()
        ada.environment = screen.environment
        ada.start_daemon(screen.environment)
        for machine in (ada, grace):
            patiently("they meet", lambda one=machine: one.byline("status")["connectivity"] == "connected")
            watch(machine)
        # Syncthing is not running yet, so Grace edits a copy that lacks Ada's save.
        edit(ada, "approves", grace)
        edit(grace, "rejects", ada)
        start_syncthing(screen, (ada, grace))
        conflict_file = sees_conflict(ada, "Grace", "you")
        sees_conflict(grace, "you", "Ada")
        patiently("the board's warnings name it", lambda: is_warned(ada, conflict_file))

        compare_from_notification(screen, notifications)
        compare_by_command(screen, ada, conflict_file)
        assert sees_conflict(ada, "Grace", "you") == conflict_file and not ada.lock(ARTICLE)

        output(ada, "conflicts", "--resolved", NAME)
        assert ada.byline("conflicts") == [] and conflict_file.exists()
        patiently("the warning ends", lambda: not is_warned(ada, conflict_file))
        assert "[-approves-]{+rejects+}" in output(ada, "diff", NAME)
        conflict_file.unlink()
        patiently("deleting the file ends Grace's conflict", lambda: grace.byline("conflicts") == [])


if __name__ == "__main__":
    main({"syncthing": syncthing})
