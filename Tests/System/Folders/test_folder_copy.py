"""Text editors on two copies, which the test syncs late."""

import shutil
import signal

from editor_programs import Office, Terminal, Vim, nobody_is_alarmed
from harness import steadily
from kit import ROOT, eventually
from session_bus import SessionBus
from tools import needs_bus, needs_editors
from workstations import wait

pytestmark = needs_editors
GIT_SETTINGS = """git config --global user.name E; git config --global user.email e@x.example
git config --global safe.directory '*'"""


def test_vim_nano_and_emacs_name_the_holder_and_markers_stay_until_her_text_arrives(folder):
    ada, grace = folder("--copy")
    vim = Vim(ada)
    grace.sees_markers(3)
    second = Vim(grace)
    second.shows("user name: Ada   host name: host-1")
    grace.is_told("fileHeld", "Ada on host-1 has held Articles/story.md")
    second.type("q")
    nano = Terminal(grace, "nano --locking story.md")
    nano.shows("is being edited by Ada (with Byline")
    nano.type("n")
    emacs = Terminal(grace, "emacs -nw -Q story.md")
    emacs.shows("First draft.")
    emacs.type("x")
    emacs.shows("locked by Ada@host-1")
    emacs.kill()
    assert ada.markers() == [".story.md.swp"] and len(grace.markers()) == 3

    vim.append("More.", ":w")
    grace.sees("Ada", "saved")
    ada.sync_to(grace)
    nobody_is_alarmed(grace, seconds=3, event="fileChanged")
    vim.append("Last.", ":wq")
    grace.sees_free()
    steadily("they wait for the text", lambda: len(grace.markers()) == 3, 2)
    ada.sync_to(grace)
    grace.sees_markers(0)
    assert ada.alerts() == []


def test_a_crashed_programs_markers_show_a_colleagues_lock_unless_they_hold_unsaved_text(folder):
    ada, grace = folder("--copy")
    names = ["story.md", "changed.md", "report.odt"]
    office = Office(grace)
    office("new")
    office.save_as("report.odt")
    ada.sh('cp "$1" .', grace.path("report.odt"))
    for station in (ada, grace):
        station.sh("cp story.md changed.md")
    unchanged, changed = Vim(grace), Vim(grace, "changed.md")
    changed.type("iUnsaved.", "Escape", ":preserve", "Enter")
    ada.sees("Grace", "unsaved", "changed.md")
    for name in names:
        ada.sees("Grace", name=name)
    for program in (office, unchanged, changed):
        program.kill()
    for name in names:
        ada.sh('byline take "$1" --yes || byline claim "$1"', name)
    search = "grep -la Ada .*.swp .~lock.*odt# || true"
    wait("her programs would name Ada", lambda: grace.sh(search) == ".story.md.swp\n.~lock.report.odt#\n")
    assert grace.sh("grep -ca Unsaved .changed.md.swp") == "1\n"


def test_a_file_belongs_to_the_nearest_folder_also_if_that_was_not_added(folder):
    ada, grace = folder("--copy")
    ada.sh("mkdir Photos Backup; echo Photos > Photos/.byline; touch Photos/a.md")
    ada.sh("cp .byline Backup")
    ada.is_warned("Backup has its own .byline")
    vim = Vim(ada, "Photos/a.md")
    wait("Grace sees it", lambda: grace.host.lock("Photos/a.md"))
    assert len(ada.listing()["folders"]) == 2
    ada.sh("rm Photos/.byline")
    grace.sees("Ada", name="Photos/a.md")
    vim.command(":q")


def test_a_stale_copy_is_reported_until_the_text_arrives_and_an_outside_change_is_not_stale(folder):
    ada, grace = folder("--copy")
    grace.stop_watcher()
    vim = Vim(ada)
    grace.sees("Ada")
    vim.append("More.", ":wq")
    grace.sees_free()
    grace.start_watcher()
    early = Vim(grace)
    grace.is_told("fileStale", "Ada on host-1 saved a newer version")
    early.command(":q")
    ada.sees_free()
    ada.sync_to(grace)
    grace.is_told("fileArrived", "that Ada on host-1 saved has arrived")

    ada.sh("echo 'Outside Byline.' >> story.md")
    ada.sync_to(grace)
    Vim(grace).append("Mine.", ":w")
    ada.sees_save(grace)
    assert [alert["event"] for alert in grace.listing()["alerts"]] == ["fileStale", "fileArrived"]


def test_changing_a_colleagues_file_alerts_both_editors_before_any_sync(folder):
    ada, grace = folder("--copy")
    Vim(ada)
    grace.sees_markers(3)
    first = grace.revision()
    for command, result in [
        ("echo Overwritten > story.md", "was overwritten"),
        ("mv story.md moved.md", "was renamed to Articles/moved.md"),
    ]:
        grace.sh(command)
        grace.is_told("fileChanged", f"{result} on this machine while Ada")
        ada.is_told("fileChanged", f"story.md on host-2 {result} while you")
    assert grace.versions()[0] == f"replaced {first}"
    ada.sh('cp "$1" story.md', grace.path("moved.md"))
    arrival = f"conflicting {ada.revision()}"
    eventually("the arrival is kept, and is no save of hers", lambda: ada.versions()[-1:] == [arrival])
    assert len(ada.alerts("fileChanged")) == 2


def test_markers_are_removed_when_the_watcher_ends_the_folder_goes_or_the_host_is_cut_off(lab, folder):
    ada, grace = folder("--copy")
    ada.sh("byline claim story.md")
    for ending in (signal.SIGKILL, signal.SIGTERM):
        grace.sees_markers(3)
        grace.stop_watcher(ending)
        grace.sees_markers(0)
        grace.start_watcher()
    grace.sees_markers(3)
    assert "is already running" in grace.attempt("byline folder watch").stderr
    for going, returning in [
        ("byline folder remove .", "byline folder add . --copy --markers-excluded"),
        ("mv .byline ~", "mv ~/.byline ."),
    ]:
        grace.sh(going)
        grace.sees_markers(0)
        grace.sh(returning)
        grace.sees_markers(3)
    lab("cable", 2, "down")
    grace.sees_markers(0, seconds=30)
    assert grace.lock()


def test_in_a_git_work_tree_nothing_is_planted_before_git_ignores_it_and_a_push_is_refused(folder):
    ada, grace = folder("--copy", prepare="git init -q .; git init -q --bare ~/remote")
    ada.sh("byline claim story.md")
    grace.is_warned("git may carry lock files")
    grace.sees("Ada")
    assert grace.markers() == []
    assert "info/exclude" in grace.sh("byline folder add . --write-ignores")
    grace.sees_markers(3)
    assert grace.sh("git status --porcelain") == "?? story.md\n"
    shutil.copyfile(ROOT / "scripts/hooks/pre-push", grace.path(".git/hooks/pre-push")).chmod(0o755)
    push = grace.attempt(
        "git add .; git -c user.name=G -c user.email=g@example.org commit -qm One; git push ~/remote HEAD"
    )
    assert push.returncode != 0
    assert "Ada on host-1 holds Articles/story.md" in push.stderr


def test_a_colleagues_checkout_and_pull_alarm_nobody_but_her_own_change_does(folder):
    ada, grace = folder("--copy --write-ignores", prepare=f"{GIT_SETTINGS}; git init -qb main .")
    ada.sh("git commit -qm None --allow-empty; git add story.md; git commit -qm One")
    grace.sh('rm story.md; git pull -q "$1"', ada.folder)
    ada.sh("for n in 2 3; do echo $n >> story.md; git commit -qam $n; done; git branch old HEAD~1")
    Vim(ada)
    grace.sees_markers(3)
    for command in ('git pull -q "$1" old', "git checkout -q HEAD~2", "git checkout -q main"):
        grace.sh(command, ada.folder)
        nobody_is_alarmed(ada, grace, seconds=4, event="fileChanged")
    grace.sh("echo Mine >> story.md")
    ada.is_told("fileChanged", "on host-2 was overwritten while you hold it")


def test_git_neither_stashes_the_name_file_nor_refuses_to_pull_it_and_its_loss_is_reported(folder):
    ada, grace = folder("--copy --write-ignores", prepare=f"{GIT_SETTINGS}; git init -q .")
    ada.sh("git add story.md; git commit -qm One")
    grace.sh('rm story.md; git pull -q "$1"', ada.folder)
    grace.sh("touch new.md; git stash -qu; test -f .byline -a ! -f new.md")
    ada.sh("git add -f .byline; git commit -qm Two")
    grace.sh('git pull -q "$1"', ada.folder)
    assert grace.alerts() == []
    grace.sh("git checkout -q HEAD~1")
    grace.is_warned("has lost its file .byline")
    grace.sh("byline folder add .; grep -x Articles .byline")


def test_under_rsync_byline_creates_markers_only_once_told_that_they_are_excluded(folder):
    ada, grace = folder("--copy --no-markers-excluded")
    Vim(ada).append("Unsaved.")
    grace.sees("Ada", "unsaved")
    grace.is_warned("is unknown and may carry lock files")
    assert "--exclude='.*.sw?'" in grace.sh("byline folder add .")
    assert grace.markers() == []

    grace.sh("byline folder add . --markers-excluded")
    grace.sees_markers(3)
    grace.sh("cp -rL . ~/backup; grep -R draft .")
    # Even if she has confirmed exclusions that do not exist.
    ada.sh('rsync -rltu --omit-dir-times "$1/" .', grace.folder)
    assert ada.text(".story.md.swp").startswith("b0VIM")


def test_under_nextcloud_only_markers_that_its_client_ignores_entirely_are_planted(folder):
    ada, grace = folder("--copy", prepare=r"""
        touch .sync_1a2b.db; printf '.~lock.*\n.*.sw?\n' > .sync-exclude.lst
        mkdir desk; touch desk/a.md; echo '*.raw' > desk/.sync-exclude.lst""")
    ada.sh("byline claim story.md desk/a.md")
    grace.is_warned("desk/.sync-exclude.lst")
    eventually("it is planted", lambda: grace.markers() == [".story.md.swp"])
    assert grace.sh("ls -A desk") == ".sync-exclude.lst\na.md\n"


@needs_bus
def test_the_wait_button_joins_the_line_and_closing_the_file_releases_the_article(folder):
    ada, grace = folder("--copy")
    desktop = SessionBus(grace.host)
    ada.sh("byline claim story.md")
    grace.sees_markers(3)
    reader = Terminal(grace, "tail -f story.md")
    eventually("it has buttons", lambda: desktop.buttons == ["ask", "Ask", "wait", "Wait"])
    desktop.press_key("wait")
    eventually("she is in line", lambda: ada.host.line() == ["Grace"])
    reader.kill()
    ada.sh("byline release story.md")
    ada.sees("Grace")
    grace.sh("echo 'Without a marker.' >> story.md")
    ada.sees_save(grace)
    grace.sees_markers(0)
    vim = Vim(grace)
    vim.append("More.")
    ada.sees("Grace", "unsaved")
    vim.command(":q!")
    ada.sees_free()
