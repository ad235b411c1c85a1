"""Ada uses her board in a real browser, while Grace works at the command line."""

import json
import subprocess
import urllib.parse

import compare_window
import pytest
from conflicts import document, revision, words_of
from harness import STORY, steadily
from kit import eventually, lab
from own_board import PLAN, ask, fork, on_document, use_recording_program
from page import Page, row
from screen import Screen
from tools import needs, needs_desktop

pytestmark = [needs("chromium"), needs_desktop]

LEAD, CAFE = "Articles/lead.md", "Articles/2026/Café.md"


def finding(page, ada, grace):
    grace.byline("claim", LEAD, "--desk", "politics", "--wait")
    page.fill("#find", "lead.md")
    page.sees(row(LEAD), "Grace", "politics", "Ask")
    page.until("only it is found", lambda: len(page.texts(".row")) == 1)
    page.fill("#find", "cafe")
    page.sees(row(CAFE), "Café.md", "2026", "Open")
    page.fill("#find", "wire-4999")
    page.sees(row("Articles/wire-4999.md"))
    page.fill("#find", (ada.folder / "2026/Café.md").as_uri())
    page.sees(row(CAFE))
    page.fill("#find", "~/Desktop/lead.md")
    page.sees("#none", "No article has that path")
    page.fill("#find", "harbour strike")
    page.click("#new-story")
    page.sees("dialog", "does not lock any file")
    page.key("Enter")
    page.sees(row("harbour strike"), "Release")
    grace.sees("Ada", article="harbour strike")
    page.sees(row(LEAD))
    assert len(page.texts(row(LEAD))) == 1


def test_she_finds_reserves_and_opens_articles_without_a_terminal(ada, grace):
    opened = use_recording_program(ada)
    page = Page.on(ada)
    page.sees(row("probe"))
    steadily("with an allowed site, the board asks for no folder", lambda: not page.texts("#first-folder"), 1)
    page.check("no-folder")
    (ada.folder / "2026").mkdir()
    # The watcher reports only the newest files, and the search must find the others too.
    for name in ("2026/Cafe\u0301.md", *(f"wire-{number}.md" for number in range(4999, -1, -1)), "lead.md"):
        (ada.folder / name).write_text("Words.\n")
    ada.watch_folder()
    page.sees("#status[data-tone=good]", "Connected to Grace")
    finding(page, ada, grace)
    page.resize(390, 800)
    assert page.run("() => document.querySelector('.row').getBoundingClientRect().top") < 400
    assert page.run("() => document.documentElement.scrollWidth") <= 390
    page.resize(1360, 800)
    page.check("busy")

    page.fill("#find", "cafe")
    page.sees_no(row(LEAD))
    page.key("Enter")
    page.key("Enter")
    eventually("her program gets the file", lambda: opened.exists() and "Cafe\u0301.md" in opened.read_text())

    page.click("[data-editor=Ada]")
    page.paste("back at 14:00")
    page.key("Enter")
    eventually("Grace sees her note", lambda: "back at 14:00" in json.dumps(grace.byline("who")))

    lab("cable", ada.number, "down")
    page.fill("#find", " ")
    page.sees("#status[data-tone=warning]", "You are offline")
    page.sees(row("harbour strike"), "since")
    page.check("offline")
    page.click("#status-action", "Find out why")
    page.sees(".finding[data-code=no-network]")
    page.check("doctor")


def test_the_board_offers_a_claim_if_her_program_reports_nothing(ada, grace):
    """Her program leaves no marker."""
    use_recording_program(ada)
    (ada.folder / "notes.xyz").write_text("Words.\n")
    (ada.folder / "run.md").write_text("#!/bin/sh\n")
    ada.watch_folder()
    page = Page.on(ada)
    page.sees(f"{row('Articles/notes.xyz')} .main", "Claim")
    page.click(f"{row('Articles/run.md')} [data-verb=open]")
    page.sees(f"{row('Articles/run.md')} .main", "Claim")

    page.click(f"{row(STORY)} [data-verb=open]")
    page.sees(".card", "story.md", "I am only reading")
    assert not grace.lock()
    page.check("unreported")
    page.click(".card [data-verb=claim]")
    grace.sees("Ada")
    page.sees_no(".card")


def ask_for_file_claimed_by_hand(page, ada, grace):
    """The asker and the holder are told the same about a request that gets no answer."""
    eventually("Grace knows the folder", lambda: any(one.get("folders") for one in grace.byline("who")))
    answer = grace.byline("ask", STORY, "--within", "1h")
    page.sees(".card", "Grace would like story.md", "It stays yours unless you give it")
    # A new stream begins with the open requests.
    watch = ada.start("watch", "--json", stdout=subprocess.PIPE)
    asked = next(event for event in map(json.loads, watch.stdout) if event["event"] == "asked")
    watch.terminate()
    assert answer["ifUnanswered"] == asked["ifUnanswered"] == "kept", (answer, asked)
    grace.byline("unwait", STORY)
    page.sees_no(".card")


def test_she_answers_requests_and_takes_an_article_back(ada, grace):
    ada.watch_folder()
    page = Page.on(ada)
    for article in (STORY, "ferry"):
        ada.byline("claim", article, "--wait")
        grace.sees("Ada", article=article)
    ask_for_file_claimed_by_hand(page, ada, grace)
    ada.byline("unsaved", STORY)
    for article in ("ferry", STORY):
        grace.byline("ask", article, "Two minutes for the caption", "--within", "1h")
        page.sees(".card", "Grace would like", article.split("/")[-1], "Two minutes")
    page.sees(".card", "story.md", "Save first: you may have unsaved changes")
    page.check("request")

    # The first request ends just before her click.
    point = page.point(".card:first-child [data-verb=give]")
    second = "() => document.querySelectorAll('.card')[1].getBoundingClientRect().top"
    top = page.run(second)
    grace.byline("unwait", "ferry")
    page.sees(".card", "request for ferry has ended")
    steadily("the second stays in its place", lambda: page.run(second) == top, 3)
    page.click_at(point)
    steadily("she keeps both", lambda: all(ada.lock(one)["holder"]["self"] for one in (STORY, "ferry")), 1)

    page.click(".card [data-verb=give]")
    page.sees(".card", "Save story.md now", "It goes to Grace in")
    grace.sees("Grace")
    page.rest()
    page.sees_no(".card")

    ada.byline("saved", "ferry", "--revision", "r1")
    grace.byline("take", "ferry", "--yes")
    text = page.sees(".card", "ferry: Grace took over at", "Your changes were saved.")
    assert "host-2" not in text, text
    page.check("lost")
    page.click(".card [data-verb=undo]")
    grace.sees("Ada", article="ferry")


@pytest.mark.parametrize("policy", ["quorum"])
def test_a_removals_dialog_shows_that_it_would_block_all_claims(ada):
    """Only the daemon knows what the removal does to the voters."""
    eventually("both vote", lambda: all(one["votes"] for one in ada.byline("members")))
    page = Page.on(ada)
    page.click("[data-editor=Grace]")
    page.click("dialog [data-verb=remove]")
    page.sees("dialog .consequences", "nobody could claim")


def test_overlapping_changes_are_compared_and_marked_as_resolved(ada, grace):
    with Screen(ada.scratch, ada.environment) as screen:
        ada.stop_daemon()
        ada.start_daemon(**screen.environment)
        for machine in (ada, grace):
            eventually("they meet", lambda one=machine: one.byline("status")["connectivity"] == "connected")
        fork(ada, grace, ["approves"], ["rejects"])
        page = Page.on(ada)
        page.click(f"{row(PLAN)} [data-verb=merge]")
        page.sees("dialog", "Both versions changed")
        assert "Use this text" not in page.texts("dialog button")
        page.click("dialog button", "Compare")
        screen.sees_window(compare_window.TITLE)
        grace.sees("Ada", article=PLAN)

        page.sees_no("dialog")
        page.click(f"{row(PLAN)} [data-verb=merge]")
        page.click("dialog button", "Mark as resolved")
        page.sees("dialog", "stays as it is")
        page.click("dialog [type=submit]")
        page.sees(f"{row(PLAN)} .main", "Open")
        page.sees_no(".card")
        assert "approves" in words_of(ada.folder / "plan.odt") and ada.byline("conflicts") == []


def test_she_merges_two_texts_and_restores_and_deletes_versions(ada, grace):
    fork(ada, grace, ["approves"], ["debates", "&lt;img src=x&gt;Friday"])
    page = Page.on(ada)
    page.sees(row(PLAN), "conflict between your version and Grace's", "Merge")
    page.sees_no(".card")
    assert page.run("() => document.querySelector('main').innerText.match(/plan/g).length") == 1
    page.check("conflict")
    page.click(f"{row(PLAN)} [data-verb=merge]")
    page.sees(".authors", "Your changes", "Grace's changes")
    page.sees(".merged", "Both versions have changes here")
    page.sees(".merged p", "The council", "approves", "you", "the budget.")
    page.sees(".merged p", "It meets on", "<img src=x>Friday", "Grace")
    colours = "() => [...document.querySelectorAll('ins')].map((one) => getComputedStyle(one).color)"
    assert len(set(page.run(colours))) == 2
    assert page.run("() => document.images.length") == 0
    page.check("merge")
    page.new_tab(f"{ada.byline('board')['url']}&merge={urllib.parse.quote(PLAN, safe='')}")
    page.sees(".merged", "approves", "Friday")
    page.click("dialog button", "Use this text")
    page.sees("#outcome", "has both sets of changes")
    assert "approves" in words_of(ada.folder / "plan.odt") and "Friday" in words_of(ada.folder / "plan.odt")
    page.sees(f"{row(PLAN)} .main", "Open")

    page.choose(PLAN, "versions")
    first = f"[data-revision='{revision('debates')}']"
    page.sees(first)
    page.sees("dialog li", "Grace's version in a conflict")
    page.sees("dialog li", "two versions merged by you")
    page.check("versions")
    page.click(f"{first} [data-verb=diff]")
    page.sees(".changes del", "debates")
    page.click("dialog button", "Restore as a copy")
    page.sees("#outcome", "plan.restored-")
    assert next(ada.folder.glob("plan.restored-*")).read_bytes() == document("debates")

    page.choose(PLAN, "versions")
    page.click("dialog [data-verb=deletion]")
    page.sees("dialog [data-verb=delete]")
    page.check("deletion")
    assert revision("debates") in json.dumps(ada.byline("versions", PLAN))
    page.click("dialog [data-verb=delete]")
    page.sees("#outcome", "The versions are deleted")
    assert revision("debates") not in json.dumps(ada.byline("versions", PLAN))


def test_the_file_routes_reach_only_documents_and_serve_no_other_origin(ada):
    opened = use_recording_program(ada)
    secret = ada.scratch / "secret.md"
    secret.write_text("A secret.\n")
    (ada.folder / "link.md").symlink_to(secret)
    (ada.folder / "outside").symlink_to(ada.scratch)
    (ada.folder / ".private").mkdir()
    launcher = "[Desktop Entry]\nType=Application\nExec=true\n"
    programs = {
        "run.sh": "#!/bin/sh\n",
        "run.md": "#!/bin/sh\n",
        "run.desktop": launcher,
        "run.txt": launcher,
        "indented.txt": f" {launcher}",
        "run": "",
    }
    for name, text in {**programs, ".private/a.md": "A secret.\n"}.items():
        (ada.folder / name).write_text(text)
        (ada.folder / name).chmod(0o755)
    ada.watch_folder()
    version = {"revision": "0" * 16, "text": "0"}
    routes = [
        ("versions", None),
        ("merge", None),
        ("deletion", None),
        ("deletion", {}),
        *((verb, version) for verb in ("open", "diff", "restore", "merge", "compare", "resolve")),
    ]

    for article in (
        "Articles/link.md",
        "Articles/outside/secret.md",
        "Articles/../secret.md",
        "Articles/.private/a.md",
        str(secret),
        "secret.md",
    ):
        for verb, body in routes:
            status, text = ask(ada, on_document(article, verb), body)
            assert status == 403 and "A secret" not in text, (article, verb, status, text)
    for name in programs:
        assert ask(ada, on_document(f"Articles/{name}", "open"), {})[0] == 403, name
    assert ask(ada, on_document(STORY, "diff"), {"revision": str(secret)})[0] == 400
    assert ask(ada, "/v1/machine/folders/add", {"mode": "share"})[0] == 400
    listed = json.loads(ask(ada, "/v1/documents")[1])["articles"]
    assert sorted(listed) == sorted([STORY, *(f"Articles/{name}" for name in programs)]), listed

    conflict_file = ada.folder / "story.sync-conflict-20260115-091200-ABCDEFG.md"
    conflict_file.write_text("Another draft.\n")
    eventually("it is a conflict", lambda: ada.byline("conflicts"))
    conflict_file.unlink()
    conflict_file.symlink_to(secret)
    status, text = ask(ada, on_document(STORY, "merge"))
    assert status in (403, 409) and "secret" not in text, (status, text)

    code = ada.byline("board")["url"].partition("#code=")[2]
    token = json.loads(ask(ada, "/v1/board/token", {"code": code}, "-H", "Accept: */*")[1])["token"]
    own = ("-H", f"Authorization: Bearer {token}")
    other = (*own, "-H", "Origin: https://cms.example")
    assert ask(ada, "/v1/locks", None, *other)[0] == 200
    machine_routes = [
        ("doctor", None),
        ("suggestions", None),
        *((name, {}) for name in ("browse", "folders/add", "folders/remove", "start", "setup")),
    ]
    for path, body in [
        ("/v1/documents", None),
        *((on_document(STORY, verb), body) for verb, body in routes),
        *((f"/v1/machine/{name}", body) for name, body in machine_routes),
    ]:
        assert ask(ada, path, body, *other)[0] == 403, path
    assert not opened.exists()
    assert ask(ada, on_document(STORY, "open"), {}, *own)[0] == 200
    eventually("her program gets it", lambda: opened.exists() and opened.read_text() == f"{ada.story}\n")
