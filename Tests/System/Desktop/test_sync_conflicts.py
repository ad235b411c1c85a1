"""Real Syncthing conflicts of two ODT files, from Ada's notifications to one text each."""

import contextlib
import os
import pathlib
import re
import subprocess
import urllib.parse

import compare_window
from conflicts import document, revision, words_of
from notifications import Notifications
from office_folders import is_connected, start_syncthing
from page import Page, record_opening
from screen import Screen, patiently
from tools import needs, needs_desktop

pytestmark = [needs_desktop, needs("chromium")]
NAME = "budget.odt"
ARTICLE = f"Articles/{NAME}"
# Each editor changes another paragraph of this one.
PLAN = "plan.odt"


def has_arrived(path, word):
    # Syncthing removes the old file before it renames the new one.
    with contextlib.suppress(FileNotFoundError):
        return word in words_of(path)
    return False


def watch(machine):
    machine.story.unlink()
    (machine.folder / ".stfolder").mkdir()
    for name in (NAME, PLAN):
        (machine.folder / name).write_bytes(document("debates"))
    for name in (NAME, PLAN, ".byline"):
        os.utime(machine.folder / name, (1e9, 1e9))
    machine.output("folder", "add", ".", "--copy", "--write-ignores")
    machine.start("folder", "watch", stdout=subprocess.DEVNULL)
    patiently("it watches", lambda: folder_report(machine)["files"])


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
    versions = ada.output("versions", PLAN)
    assert "you merged two versions" in versions and "the version of Grace" in versions, versions
    assert re.fullmatch("The council approves .* on Friday.", words_of(ada.folder / PLAN))


def diff_by_command(ada, conflict_file):
    for other in ((), (conflict_file,), (revision("approves")[:8],)):
        assert "The council [-approves-]{+rejects+} the budget." in ada.output("diff", NAME, *other)
    assert "[-debates-]{+rejects+}" in ada.output("diff", NAME, revision("debates"))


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


def test_a_sync_conflict_is_resolved_into_one_text_from_its_notification(ada, grace):
    links = record_opening(ada.scratch, "x-scheme-handler/http")
    with Screen(ada.scratch, ada.environment) as screen:
        notifications = Notifications(screen.bus)
        ada.stop_daemon()
        ada.environment = screen.environment
        ada.start_daemon(**screen.environment)
        for machine in (ada, grace):
            patiently("they meet", lambda one=machine: is_connected(one))
            watch(machine)
        # Syncthing is not running yet, so Grace edits a copy that lacks Ada's save.
        for name, words in ((NAME, ["rejects"]), (PLAN, ["debates", "Friday"])):
            edit(ada, name, grace, "approves")
            edit(grace, name, ada, *words)
        start_syncthing(ada, grace)
        conflict_file = sees_conflict(ada, "Grace", "you")
        sees_conflict(grace, "you", "Ada")
        patiently("the board's warnings name it", lambda: is_warned(ada, conflict_file))

        merge_from_notification(ada, notifications, links)
        diff_by_command(ada, conflict_file)
        only_looks(screen, ada, grace)
        compare_from_notification(screen, grace, notifications)
        assert "approves" in words_of(ada.folder / NAME)
        assert not conflict_file.exists()
        assert all(revision(verb) in ada.output("versions", NAME) for verb in ("approves", "rejects"))
        for machine in (ada, grace):
            patiently("the conflicts end", lambda one=machine: one.byline("conflicts") == [])
            patiently("the files arrive", lambda one=machine: has_arrived(one.folder / NAME, "approves"))
            patiently("the warning ends", lambda one=machine: not is_warned(one, conflict_file))
        # The program behind the window outlives it until the resolver has released the article.
        patiently("the comparison ends", lambda: "python3" not in screen.processes().values())
        assert not ada.lock(ARTICLE)
        patiently("Grace's folder has no warnings", lambda: not folder_report(grace)["warnings"])
