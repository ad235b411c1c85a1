"""What Ada's watcher does for her guest Mia."""

import subprocess
import time

import pytest
from guest_shares import (
    alerts_of,
    article,
    dismiss_alert,
    editing_in_vim,
    inside,
    is_left_alone,
    is_told,
    open_in_word,
    save_over,
    sync,
    watch_copies,
    watch_share,
    write_from_afar,
)
from guests import claim, invite_mia, needs_guest_tools, release, seats_of
from harness import STORY, steadily
from kit import eventually
from page import row

pytestmark = [needs_guest_tools, pytest.mark.lab(hosts=3)]


def saving_herself(mia, ada, grace):
    claim(mia, article("lead.docx"))
    grace.sees("Mia", "possiblyUnsaved", article=article("lead.docx"))
    write_from_afar(ada.folder / "lead.docx", b"Mia's text.\n")
    sync("lead.docx", ada, grace)
    is_left_alone(mia, "lead.docx")
    assert alerts_of(ada, "lead.docx") == alerts_of(grace, "lead.docx") == []
    lock = grace.lock(article("lead.docx"))
    assert not lock.get("activity") and not lock.get("lastActive"), lock
    assert grace.run("take", article("lead.docx"), stdin=subprocess.DEVNULL).returncode == 3
    release(mia, article("lead.docx"), "saved")


def being_overwritten(mia, writer, ada, name):
    claim(mia, article(name))
    writer.sees("Mia", article=article(name))
    mia.allow_notifications()
    with mia.in_background():
        save_over(writer, name)
        sync(name, writer, ada)
        mia.is_notified(name)
    mia.sees(".card", name, "may")
    mia.check("guest-overwritten")
    mia.reopen()
    dismiss_alert(mia, name)
    mia.reopen()
    is_left_alone(mia, name)


def being_overwritten_by_the_host(mia, ada, grace):
    being_overwritten(mia, ada, ada, "story.md")


def being_overwritten_by_another(mia, ada, grace):
    being_overwritten(mia, grace, ada, "column.md")


def releasing_before_the_sync(mia, ada, grace):
    claim(mia, article("late.md"))
    release(mia, article("late.md"), "saved")
    for machine in (ada, grace):
        machine.sees_free(article("late.md"))
        with editing_in_vim(machine, "late.md"):
            assert "Mia" in is_told(machine, "late.md", "fileStale")


def opens_without_warning(machine, name):
    machine.sees_free(article(name))
    with editing_in_vim(machine, name):
        eventually("Vim has it", lambda: machine.lock(article(name)))
        steadily(f"{name} is current", lambda: not alerts_of(machine, name, "fileStale"), 3)


def releasing_a_current_file(mia, ada, grace):
    claim(mia, article("current.md"))
    release(mia, article("current.md"), "unchanged")
    opens_without_warning(ada, "current.md")
    claim(mia, article("current.md"))
    write_from_afar(ada.folder / "current.md", b"Mia's text.\n")
    release(mia, article("current.md"), "saved")
    opens_without_warning(ada, "current.md")
    # The rows move when Vim's lock ends, so that the next step's tap could miss.
    mia.sees(f"{row(article('current.md'))}[data-group=free]")


SAVES = [
    saving_herself,
    being_overwritten_by_the_host,
    being_overwritten_by_another,
    releasing_a_current_file,
]


def test_the_watcher_protects_a_guests_saves_on_a_share(ada, grace):
    watch_share(ada, grace, "lead.docx", "column.md", "current.md")
    mia = invite_mia(ada)
    for step in SAVES:
        step(mia, ada, grace)


def being_overwritten_by_a_script(mia, ada, grace):
    for writer in (ada, grace):
        name = f"table-{writer.number}.csv"
        claim(mia, article(name))
        writer.sees("Mia", article=article(name))
        is_left_alone(mia, name)
        subprocess.run(inside(writer, "sed", "-i", "s/text/table/", writer.folder / name), check=True)
        dismiss_alert(mia, name)


def test_the_watcher_protects_a_guests_saves_on_a_mounted_share(ada, grace):
    """As with a file server, each machine's kernel reports only its own writes."""
    options = "nonempty,attr_timeout=0,entry_timeout=0"
    for machine in (ada, grace):
        subprocess.run(inside(machine, "bindfs", "-o", options, ada.folder, ada.folder), check=True)
    watch_share(ada, grace, "lead.docx", "column.md", "current.md", "table-1.csv", "table-2.csv")
    mia = invite_mia(ada)
    for step in [*SAVES, being_overwritten_by_a_script]:
        step(mia, ada, grace)


def test_the_watcher_protects_a_guests_saves_in_a_synced_copy(ada, grace):
    watch_copies(ada, grace, "lead.docx", "column.md", "current.md", "late.md")
    mia = invite_mia(ada)
    for step in [*SAVES, releasing_before_the_sync]:
        step(mia, ada, grace)


def is_waiting(machine, name):
    return [one["who"]["editor"] for one in machine.lock(article(name))["line"]] == ["Mia"]


def test_a_guests_manual_claims_and_requests_outlast_her_closed_page(ada, grace):
    names = ["given.docx", "asked.docx", "awaited.docx"]
    watch_share(ada, grace, *names)
    for name in names:
        grace.byline("claim", article(name))
    mia = invite_mia(ada)
    claim(mia, STORY)
    mia.click(f"{row(article('asked.docx'))} [data-verb=ask]")
    mia.click("dialog [type=submit]")
    mia.choose(article("awaited.docx"), "wait")
    mia.fill("#find", "Election night")
    mia.click("#new-story")
    mia.click("dialog [type=submit]")
    grace.sees("Mia", article="Election night")

    mia.new_tab("about:blank")
    grace.byline("give", article("given.docx"), "Mia")
    time.sleep(45)
    assert is_waiting(grace, "asked.docx") and is_waiting(grace, "awaited.docx"), grace.byline("locks")
    for name in ("asked.docx", "awaited.docx"):
        grace.byline("release", article(name))
        grace.sees("Mia", "possiblyUnsaved", article=article(name))
    hers = [STORY, *map(article, names)]
    eventually("her seat sleeps", lambda: seats_of(ada)["seats"][0]["state"] == "asleep", 90)
    for held in hers:
        eventually(f"{held} is an orphan", lambda one=held: grace.lock(one)["state"] == "orphaned", 40)
        assert grace.run("claim", held).returncode == 3, held
    story = grace.sees("Mia", article="Election night")
    assert story["reserved"] and "changes" not in story, story
    save_over(ada, "story.md")
    for verb in ("disable", "enable"):
        assert ada.run("seats", verb).returncode == 0

    mia.reopen()
    for held in (*hers, "Election night"):
        mia.sees(f"{row(held)}[data-group=yours]")
    dismiss_alert(mia, "story.md")


def opening_a_colleagues_file(mia, ada, grace):
    grace.byline("claim", article("mayor.docx"))
    ada.sees("Grace", article=article("mayor.docx"))
    open_in_word(ada.folder, "~$mayor.docx", "Noah")
    warning = is_told(grace, "mayor.docx")
    assert " may " in warning and "Noah" in warning, warning
    assert not alerts_of(ada, "mayor.docx")


def opening_her_own_file(mia, ada, grace):
    claim(mia, article("lead.docx"))
    owner_file = open_in_word(ada.folder, "~$lead.docx", "M. Rossi")
    is_left_alone(mia, "lead.docx")
    # She opens it again, and the watcher sees the new owner file before it has her name.
    owner_file.unlink()
    write_from_afar(owner_file, b"")
    is_left_alone(mia, "lead.docx")
    open_in_word(ada.folder, "~$lead.docx", "M. Rossi")
    is_left_alone(mia, "lead.docx")
    assert alerts_of(ada, "lead.docx") == alerts_of(grace, "lead.docx") == []

    # Her claim explains only one marker.
    write_from_afar(ada.folder / ".~lock.lead.docx#", b"Noah,noah,laptop,02.03.2026 12:00,file:///profile;")
    dismiss_alert(mia, "lead.docx")


def opening_before_claiming(mia, ada, grace):
    weather = article("weather.docx")
    open_in_word(ada.folder, "~$eather.docx", "M. Rossi")
    mia.point(row(weather))
    mia.sees(row(weather), "open in Word", "M. Rossi", "I opened it")
    mia.check("guest-word")
    assert not grace.lock(weather)
    claim(mia, weather)
    mia.sees("#outcome, .card", "weather.docx", "M. Rossi")
    mia.check("guest-word-claimed")
    is_left_alone(mia, "weather.docx")


def opening_one_of_two(mia, ada, grace):
    first, second = article("01 Editorial.docx"), article("02 Editorial.docx")
    open_in_word(ada.folder, "~$ Editorial.docx", "Noah")

    def reported():
        entries = ada.byline("folder", "list")["folders"][0]["openOutside"]
        return {one["article"]: one.get("alternatives") for one in entries if "Editorial" in one["article"]}

    assert eventually("the marker is seen", reported) == {first: [second], second: [first]}
    mia.sees(row(first), "02 Editorial.docx")
    mia.sees(row(second), "01 Editorial.docx")
    mia.point(row(second))
    mia.check("guest-word-ambiguous")


def test_words_owner_files_warn_the_holder_and_claim_nothing(ada, grace):
    # The last one's owner file is ~$Editorial.docx.
    editorials = ["01 Editorial.docx", "02 Editorial.docx", "3 Editorial.docx"]
    watch_share(ada, grace, "mayor.docx", "lead.docx", "weather.docx", *editorials)
    mia = invite_mia(ada)
    for step in (
        opening_a_colleagues_file,
        opening_her_own_file,
        opening_before_claiming,
        opening_one_of_two,
    ):
        step(mia, ada, grace)
