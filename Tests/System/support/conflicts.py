"""Real Syncthing conflicts of two ODT files, from Ada's notifications to one text each."""

import contextlib
import hashlib
import io
import os
import pathlib
import re
import subprocess
import urllib.parse
import zipfile

import compare_window
from kit import ROOT, start
from notifications import Notifications
from page import Page, record_opening
from screen import Screen, patiently

NAME = "budget.odt"
ARTICLE = f"Articles/{NAME}"
# Each editor changes another paragraph of this one.
PLAN = "plan.odt"
ODF = "urn:oasis:names:tc:opendocument:xmlns"
MEDIA_TYPE = "application/vnd.oasis.opendocument.text"
MANIFEST = f"""<manifest:manifest xmlns:manifest="{ODF}:manifest:1.0">
<manifest:file-entry manifest:full-path="/" manifest:media-type="{MEDIA_TYPE}"/>
<manifest:file-entry manifest:full-path="content.xml" manifest:media-type="text/xml"/></manifest:manifest>"""
CONTENT = f"""<office:document-content xmlns:office="{ODF}:office:1.0" xmlns:text="{ODF}:text:1.0">
<office:body><office:text><text:p>The council %s the budget.</text:p><text:p>It meets on %s.</text:p>
</office:text></office:body></office:document-content>"""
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


def document(verb, day="Monday"):
    content = CONTENT % (verb, day)
    members = {"mimetype": MEDIA_TYPE, "META-INF/manifest.xml": MANIFEST, "content.xml": content}
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        for name, content in members.items():
            archive.writestr(zipfile.ZipInfo(name), content)
    return data.getvalue()


def revision(*words):
    return hashlib.sha256(document(*words)).hexdigest()[:16]


def words_of(path):
    with zipfile.ZipFile(path) as archive:
        return " ".join(re.sub("<.*?>", "", archive.read("content.xml").decode(), flags=re.DOTALL).split())


def has_arrived(path, word):
    # Syncthing removes the old file before it renames the new one.
    with contextlib.suppress(FileNotFoundError):
        return word in words_of(path)
    return False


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
    for name in (NAME, PLAN):
        (machine.folder / name).write_bytes(document("debates"))
    for name in (NAME, PLAN, ".byline"):
        os.utime(machine.folder / name, (1e9, 1e9))
    output(machine, "folder", "add", ".", "--copy", "--write-ignores")
    machine.start("folder", "watch", stdout=subprocess.DEVNULL)
    patiently("it watches", lambda: folder_report(machine)["files"])


def output(machine, *arguments):
    result = machine.run(*arguments)
    assert result.returncode == 0, result
    return result.stdout


def edit(machine, name, colleague, *words):
    def is_kept(*text):
        return revision(*text) in machine.run("versions", name, "--json").stdout

    machine.byline("claim", name, "--wait")
    patiently("the first text is kept", lambda: is_kept("debates"))
    (machine.folder / name).write_bytes(document(*words))
    patiently("the save is kept", lambda: is_kept(*words))
    patiently("the save is known", lambda: revision(*words) in str(colleague.lock(f"Articles/{name}")))
    machine.byline("release", name)


def sees_conflict(machine, file_author, other_author):
    """Returns the conflict file, once the conflict names both authors."""
    def probe():
        texts = {
            text["place"]: text for one in machine.byline("conflicts") for text in one["texts"]
            if one["article"] == ARTICLE}
        authors = {place: text.get("author", "").split(" on ")[0] for place, text in texts.items()}
        return authors == {"file": file_author, "conflictFile": other_author} and texts

    texts = patiently(f"host {machine.number} lists the conflict", probe)
    for place, verb in (("file", "rejects"), ("conflictFile", "approves")):
        assert texts[place]["revision"] == revision(verb) and texts[place]["at"], texts
        assert pathlib.Path(texts[place]["path"]).read_bytes() == document(verb), texts
    return pathlib.Path(texts["conflictFile"]["path"])


def folder_report(machine):
    return machine.byline("folder", "list")["folders"][0]


def is_warned(machine, conflict_file):
    return any(conflict_file.name in warning for warning in machine.byline("status")["warnings"])


def merge_from_notification(ada, notifications, links):
    """Takes two actions."""
    offer = notifications.sees("a merge is offered", lambda one: "Merge" in one.keys_by_label)
    assert PLAN in offer.text and "Compare" in offer.keys_by_label, offer
    notifications.press(offer, "Merge")
    link = patiently("the browser gets a link", lambda: links.exists() and links.read_text().strip())
    assert urllib.parse.unquote(link.partition("&merge=")[2]) == f"Articles/{PLAN}", link
    page = Page.on(ada, link)
    page.sees(".merged p", "The council", "approves", "you")
    page.sees(".merged p", "It meets on", "Friday", "Grace")
    assert "approves" not in words_of(ada.folder / PLAN)
    assert not any("Use this text" in one.keys_by_label for one in notifications.shown)
    page.click("dialog button", "Use this text")
    page.sees("#outcome", "has both sets of changes")
    page.send("Browser.close")
    versions = output(ada, "versions", PLAN)
    assert "you merged two texts" in versions and "the text of Grace" in versions, versions
    assert re.fullmatch("The council approves .* on Friday.", words_of(ada.folder / PLAN))


def diff_by_command(ada, conflict_file):
    for other in ((), (conflict_file,), (revision("approves")[:8],)):
        assert "The council [-approves-]{+rejects+} the budget." in output(ada, "diff", NAME, *other)
    assert "[-debates-]{+rejects+}" in output(ada, "diff", NAME, revision("debates"))


def only_looks(screen, ada, grace):
    grace.byline("claim", NAME, "--wait")
    patiently("Ada knows", lambda: ada.lock(ARTICLE))
    result = screen.run("byline", "compare", ada.folder / NAME)
    assert re.search("(?s)Accept keeps .*Grace.*Reject keeps .*you.*only look.*Grace", result.stdout), result
    compare_window.close_list(screen)
    screen.photograph("conflict-held")
    window = compare_window.activate(screen, compare_window.TITLE)
    patiently("the bar is drawn", lambda: compare_window.has_bar(screen, window, compare_window.INFO))
    assert not compare_window.find_button(screen, window)
    screen.run("xdotool", "key", "ctrl+w")
    compare_window.activate(screen, "Save Document")
    screen.run("xdotool", "key", "alt+n")
    patiently("the window closes", lambda: not screen.windows(compare_window.TITLE))
    grace.byline("release", NAME)
    patiently("it is free", lambda: not ada.lock(ARTICLE))


def compare_from_notification(screen, grace, notifications):
    notification = notifications.sees("it is reported", lambda one: "budget.sync-conflict" in one.text)
    assert "Grace" in notification.text and re.search(r"\d\d:\d\d", notification.text), notification
    assert not re.search(r"`|byline \w|[0-9a-f]{16}|token", notification.text), notification
    assert list(notification.keys_by_label) == ["Compare"], notification
    notifications.press(notification, "Compare")
    notifications.sees("the comparison is open", lambda one: "Mark as resolved" in one.keys_by_label)
    patiently("Grace knows", lambda: grace.lock(ARTICLE))
    assert grace.run("claim", NAME).returncode == 3
    screen.photograph("conflict")
    compare_window.reject_all(screen)
    compare_window.use_this_text(screen)
    patiently("the window closes", lambda: not screen.windows(compare_window.TITLE))


def syncthing(ada, grace):
    links = record_opening(ada.scratch, "x-scheme-handler/http")
    with Screen(ada.scratch, ada.environment) as screen:
        notifications = Notifications(screen.bus)
        ada.stop_daemon()
        ada.environment = screen.environment
        ada.start_daemon(**screen.environment)
        for machine in (ada, grace):
            patiently("they meet", lambda one=machine: one.byline("status")["connectivity"] == "connected")
            watch(machine)
        # Syncthing is not running yet, so Grace edits a copy that lacks Ada's save.
        for name, words in ((NAME, ["rejects"]), (PLAN, ["debates", "Friday"])):
            edit(ada, name, grace, "approves")
            edit(grace, name, ada, *words)
        start_syncthing(screen, (ada, grace))
        conflict_file = sees_conflict(ada, "Grace", "you")
        sees_conflict(grace, "you", "Ada")
        patiently("the board's warnings name it", lambda: is_warned(ada, conflict_file))

        merge_from_notification(ada, notifications, links)
        diff_by_command(ada, conflict_file)
        only_looks(screen, ada, grace)
        compare_from_notification(screen, grace, notifications)
        assert "approves" in words_of(ada.folder / NAME)
        assert not conflict_file.exists()
        assert all(revision(verb) in output(ada, "versions", NAME) for verb in ("approves", "rejects"))
        for machine in (ada, grace):
            patiently("the conflicts end", lambda one=machine: one.byline("conflicts") == [])
            patiently("the files arrive", lambda one=machine: has_arrived(one.folder / NAME, "approves"))
            patiently("the warning ends", lambda one=machine: not is_warned(one, conflict_file))
        # The program behind the window outlives it until the resolver has released the article.
        patiently("the comparison ends", lambda: "python3" not in screen.processes().values())
        assert not ada.lock(ARTICLE)
        patiently("Grace's folder has no warnings", lambda: not folder_report(grace)["warnings"])


if __name__ == "__main__":
    main({"syncthing": syncthing})
