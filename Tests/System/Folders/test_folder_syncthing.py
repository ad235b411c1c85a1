"""Two copies synced by a real Syncthing."""

import pytest
from editor_programs import SYNCTHING_2, Vim, alerts, are_told_of_fork, arrives, start_syncthing
from harness import steadily
from kit import eventually
from tools import needs, needs_editors

pytestmark = needs_editors
OPTIONS = "--copy --write-ignores"


@needs(SYNCTHING_2)
@pytest.mark.parametrize("version", [1, 2])
def test_the_rules_of_0_5_0_are_repaired_so_a_colleagues_move_spares_the_holders_swap_file(folder, version):
    ada, grace = folder(OPTIONS, prepare="mkdir .stfolder; echo '#escape=|' > .stignore")
    ada.stop_watcher()
    rules = "(?d).~lock.*", "(?d).*.sw?", "(?d).#*", "(?d).*.kate-swp", "#escape=|"
    ada.sh(r"""printf '%s\n' "$@" > .stignore""", "// Markers of open documents, for Byline", *rules)
    ada.start_watcher()
    start_syncthing(ada, grace, version=version)
    name = "desk/news.md"
    ada.sh("mkdir desk; echo Hello > desk/news.md")
    arrives(grace, "Hello", name)
    vim = Vim(ada, name)
    vim.append("unsaved", ":preserve")
    grace.sees("Ada", "unsaved", name)
    grace.sh("mv desk politics")
    arrives(ada, "Hello", "politics/news.md")
    eventually("the old name goes", lambda: not ada.path(name).exists(), 60)
    steadily("her recovery file stays", lambda: "Hello unsaved" in ada.text("desk/.news.md.swp"), 5)
    vim.command(":w")
    grace.sees_save(ada, name)
    arrives(grace, "Hello unsaved", name)

    def changes():
        return "\n".join(alerts(ada, grace, event="fileChanged"))

    steadily("her save is no overwrite", lambda: "overwritten" not in changes(), 4)


def test_a_save_at_home_is_reported_the_next_morning_and_so_is_the_conflict_file(lab, folder):
    ada, grace = folder(OPTIONS, prepare="mkdir .stfolder; touch -d 2026-01-01 story.md")
    vim = Vim(grace)
    vim.append("By Grace.")
    ada.sees("Grace", "unsaved")
    ada.sees_markers(3)
    lab("cable", 1, "down")
    vim.command(":wq")
    grace.sees_free()
    ada.sees_markers(0, seconds=30)
    home = Vim(ada)
    ada.is_told("fileHeld", "Grace on host-2 had Articles/story.md last")
    home.append("By Ada.", ":wq")
    ada.is_told("fileChanged", "you saved Articles/story.md without its lock")
    assert ada.has_kept_save()

    ada.stop_watcher()
    lab("cable", 1, "up")
    ada.start_watcher()
    are_told_of_fork(ada, grace, seconds=40)
    start_syncthing(ada, grace)
    arrives(grace, "By Ada.")
    grace.is_told("fileChanged", "it has the version of Ada on host-1 (")
    grace.is_told("fileChanged", "), and story.sync-conflict-")
    ada.is_told("fileChanged", "beside it has the version of Grace on host-2")
    grace.sh("rm story.sync-conflict-*")
    eventually("the conflict is over", lambda: not ada.warnings() and not grace.warnings(), 90)


def test_saves_and_renames_sync_without_an_alert_and_markers_do_not_sync(folder):
    ada, grace = folder(OPTIONS, prepare="mkdir .stfolder; echo '!keep.md' > .stignore")
    start_syncthing(ada, grace)
    ada.sh("echo Hello > news.md")
    arrives(grace, "Hello", "news.md")
    vim = Vim(ada, "news.md")
    grace.sees_markers(3)
    grace.sh("echo Back > reply.md")
    vim.append("again", ":w")
    arrives(grace, "Hello again", "news.md")
    arrives(ada, "Back", "reply.md")
    assert ada.markers() == [".news.md.swp"]
    assert grace.text(".news.md.swp").startswith("b0Byline")
    ada.sh("mv news.md latest.md")
    grace.sees("Ada", name="latest.md")
    arrives(grace, "Hello again", "latest.md")
    grace.sees_free("news.md")
    assert alerts(ada, grace) == []

    grace.sh("echo Overwritten > latest.md")
    ada.is_told("fileChanged", "overwritten")
    grace.is_told("fileChanged", "overwritten on this machine")
    arrives(ada, "Overwritten", "latest.md")
    vim.command(":q!")
    grace.sees_markers(0, seconds=20)
    assert len(ada.alerts("fileChanged")) == 1
