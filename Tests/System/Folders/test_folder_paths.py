"""Names, paths, and folders that misbehave."""

import signal

from editor_programs import Terminal, Vim, nobody_is_alarmed
from harness import steadily
from kit import eventually
from tools import needs_editors

pytestmark = needs_editors


def test_commands_and_the_watcher_derive_one_id_from_any_path_also_in_new_directories(folder):
    ada, grace = folder("--copy")
    long = "長い名前" * 16
    for adas, graces in [
        ("new desk/cafe\u0301 東京.md", "new desk/caf\u00e9 東京.md"),
        (f"{long}/{long}.md",) * 2,
        ("全角\u3000空白.md",) * 2,
    ]:
        for station, name in ((ada, adas), (grace, graces)):
            station.sh('mkdir -p "$(dirname "$1")"; echo Text > "$1"', name)
        article = grace.sh('byline folder id "$1"', graces)[:-1]
        vim = Vim(ada, adas)
        grace.sees("Ada", name=article.removeprefix("Articles/"))
        assert grace.attempt('byline claim "$1"', graces).returncode == 3
        eventually("it is planted", lambda: grace.sh("find . -name '.*.swp' | wc -l") == "1\n")
        ada.sh('cd /; byline check "$0/$1"; byline history "$0/$1"', adas)
        assert "Ada has held" in grace.sh('byline why "./$1"', graces)
        vim.command(":q")
        eventually("it is free", lambda: not grace.locks())
    linked = ada.sh("ln -s story.md link.md; byline edit link.md -- printenv BYLINE_ARTICLE")
    assert linked == "Articles/story.md\n"
    assert "You hold front-page" in ada.sh("byline claim front-page")
    assert "hold Articles/story.md" in ada.sh("byline claim Articles/story.md")
    outside = ada.attempt("touch ~/x.md; ln -s ~/x.md out.md; byline claim out.md")
    assert outside.returncode == 64 and "leads out of the folder" in outside.stderr


def test_the_lock_follows_its_holders_rename_of_the_file_or_its_directory(folder):
    ada, grace = folder("--copy")
    ada.sh("byline claim story.md --title Budget")
    eventually("it is watched", ada.versions)
    ada.sh("mkdir desk; mv story.md desk/budget.md")
    grace.sees("Ada", name="desk/budget.md")
    grace.sees_free()
    assert "Budget" in grace.sh("byline locks")
    assert ada.versions("desk/budget.md")
    ada.sh("byline release desk/budget.md")
    vim = Vim(ada, "desk/budget.md")
    grace.sees("Ada", "unchanged", "desk/budget.md")
    ada.sh("mv desk politics")
    grace.sees("Ada", name="politics/budget.md")
    grace.sees_free("desk/budget.md")
    vim.kill()
    eventually("nothing is left", lambda: not grace.locks())

    edit = Terminal(ada, "byline edit politics/budget.md -- cat")
    grace.sees("Ada", name="politics/budget.md")
    ada.sh("mv politics/budget.md b.md")
    grace.sees("Ada", name="b.md")
    ada.sh("mv b.md politics/budget.md")
    grace.sees_free("b.md")
    edit.type("C-d")
    eventually("nothing is left", lambda: not grace.locks())
    assert ada.alerts() == []


def test_the_lock_follows_a_file_that_is_moved_before_its_last_save_was_seen(folder):
    ada, grace = folder("--copy")
    vim = Vim(ada)
    vim.append("Last words.")
    grace.sees("Ada", "unsaved")
    ada.watcher.send_signal(signal.SIGSTOP)
    vim.command(":w")
    vim.shows("written")
    ada.sh("mv story.md draft.md; mv draft.md final.md")
    ada.watcher.send_signal(signal.SIGCONT)
    grace.sees("Ada", name="final.md")
    grace.sees_free()
    revision = ada.revision("final.md")
    eventually("the text is kept", lambda: any(one.endswith(revision) for one in ada.versions("final.md")))
    nobody_is_alarmed(ada, grace, seconds=3)


def test_folder_add_asks_how_the_folder_is_shared_and_offers_the_colleagues_names(folder):
    ada, grace = folder("--copy")
    ada.sh(r"mkdir ~/p; printf '\357\273\277Photos\r\n' > ~/p/.byline")
    assert "the synced folder Photos" in ada.sh("byline folder add ~/p --copy")
    eventually("it is announced", lambda: "Photos" in grace.sh("byline who --json"))
    assert grace.attempt("mkdir ~/fotos; byline folder add ~/fotos").returncode == 64
    unnamed = grace.attempt("byline folder add ~/fotos --copy")
    assert unnamed.returncode == 64 and "Photos (Ada)" in unnamed.stderr
    terminal = Terminal(grace, "sh -c 'byline folder add ~/fotos; cat'")
    answers = {"[share/copy]": "copy", "1  Photos (Ada)": "1", "Does your tool exclude them?": "y"}
    for question, answer in answers.items():
        terminal.shows(question)
        terminal.type(answer, "Enter")
    terminal.shows("You have confirmed these exclusions.")
    terminal.shows("as the synced folder Photos")
    assert (grace.home / "fotos/.byline").read_bytes() == b"Photos\n"
    assert "is part of the folder Articles" in grace.attempt("mkdir sub; byline folder add sub --copy").stderr


def test_a_share_that_is_unmounted_keeps_its_open_documents_and_works_when_it_returns(folder):
    ada, grace = folder("--share")
    vim = Vim(ada)
    lock = grace.sees("Ada")
    # An empty file system covers the share on this host alone.
    ada.host.execute("mount", "-t", "tmpfs", "none", ada.folder)
    ada.is_warned("is unavailable")
    eventually("status says so", lambda: "is unavailable" in ada.sh("byline status || true"))
    steadily("the lock stays", lambda: grace.token() == lock["token"], 3)
    ada.host.execute("umount", ada.folder)
    vim.append("More.", ":w")
    grace.sees("Ada", "saved")
    vim.command(":q")
    grace.sees_free()
    assert ada.alerts() + ada.warnings() == []
    ada.host.execute("mount", "--bind", "-o", "ro", ada.folder, ada.folder)
    ada.is_warned("is read-only")


def test_a_document_is_found_after_the_kernel_drops_events_and_beyond_its_limit_of_watches(folder):
    ada, grace = folder("--share")
    ada.watcher.send_signal(signal.SIGSTOP)
    ada.sh("mkdir -p a/b/c; echo Text > a/b/c/deep.md")
    ada.sh("seq $(cat /proc/sys/fs/inotify/max_queued_events) | xargs touch")
    vim = Vim(ada)
    vim.shows("First draft.")
    ada.watcher.send_signal(signal.SIGCONT)
    grace.sees("Ada")
    ada.is_warned("fs.inotify.max_queued_events")
    vim.command(":q")

    def newest():
        return [file["article"] for file in ada.listing()["folders"][0]["files"][:1]]

    # A user namespace has a limit of its own.
    limit = 'echo 2 > /proc/sys/user/max_inotify_watches; exec "$@"'
    ada.restart_watcher("unshare", "--map-current-user", "--keep-caps", "sh", "-ec", limit, "-")
    ada.is_warned("fs.inotify.max_user_watches")
    ada.sh("echo Text > a/b/c/newest.md")
    eventually("polling finds it", lambda: newest() == ["Articles/a/b/c/newest.md"])
