"""Texts that could be replaced without a word."""

from editor_programs import VIM, Terminal, Vim, alerts, nobody_is_alarmed
from kit import eventually
from tools import needs_editors
from workstations import wait

pytestmark = needs_editors


def test_a_nano_user_with_a_stale_text_is_told_to_reload_and_saving_it_alerts_both_editors(folder):
    ada, grace = folder("--copy")
    vim = Vim(ada)
    wait("it is planted", lambda: ".story.md.swp" in grace.markers())
    nano = Terminal(grace, "nano -I -G story.md")
    nano.shows("Ada")
    nano.type("y")
    wait("her text is known", grace.versions)
    grace.sh("byline ask story.md")
    vim.append("By Ada.", ":w")
    grace.sees_save(ada)
    ada.sync_to(grace)
    vim.command(":q")
    grace.is_told("fileStale", "Reload the file")

    nano.type("Mine. ", "C-s")
    nano.shows("continue saving")
    nano.type("y")
    grace.is_told("fileChanged", "over the version that Ada")
    ada.is_told("fileChanged", "over your version")
    ada.is_warned("has a conflict between")
    assert "only on a colleague's machine" in ada.sh("byline conflicts")
    assert "There is a conflict in Articles/story.md" in ada.sh("byline")
    differences = grace.sh("byline diff story.md")
    assert "{+Mine." in differences and "By Ada.-]" in differences
    assert "no conflict" in grace.sh("byline conflicts --resolved story.md; byline conflicts")


def test_vims_saveas_onto_an_article_is_recorded_as_a_save_and_git_restore_undoes_that(folder):
    commit = "git init -q; git add .; git -c user.name=a -c user.email=a@b commit -qm a"
    ada, grace = folder("--copy", prepare=commit)
    vim = Vim(ada, "../other.md")
    vim.type("iAnother text.", "Escape", ":saveas! story.md", "Enter")
    grace.sees_save(ada)
    vim.command(":q")
    ada.sees_free()
    ada.sh("git restore story.md")
    wait("it is withdrawn", lambda: grace.revision() in grace.sh("byline why story.md"))
    wait("the markers go", lambda: not grace.locks() and not grace.markers())
    second = Vim(grace)
    ada.sees("Grace")
    second.append("More.", ":w")
    second.shows("written")
    ada.sees_save(grace)
    assert alerts(ada, grace) == []
    assert "compare" not in grace.sh("byline notices").lower()


def test_a_save_that_waits_for_a_slow_disk_alarms_nobody(folder):
    ada, grace = folder("--copy")
    slow = "strace -D -o /dev/null -e trace=fsync -e inject=fsync:delay_exit=2500ms"
    vim = Terminal(ada, f"{slow} {VIM} story.md")
    grace.sees("Ada")
    vim.type("A More.", "Escape", ":w", "Enter")
    vim.shows("written")
    grace.sees_save(ada)
    assert alerts(ada, grace) == []


def test_a_save_under_a_names_old_normal_form_is_reported_and_versions_follow_a_move(folder):
    ada, grace = folder("--copy")
    old, new = "Cafe\u0301.md", "Caf\u00e9.md"
    ada.sh(f"mkdir desk; echo One > desk/{old}")
    vim = Vim(ada, f"desk/{old}")
    grace.sees("Ada", name=f"desk/{new}")
    ada.sh(f"mv desk/{old} desk/{new}")
    nobody_is_alarmed(ada, seconds=4)
    vim.append("Two.", ":wq!")
    ada.is_told("fileChanged", "saved under its old name")
    ada.sees_free(f"desk/{new}")
    ada.sh("mv desk archive")
    eventually("the versions follow", lambda: len(ada.versions(f"archive/{new}")) >= 2)
