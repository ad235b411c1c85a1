"""Many files that are open at once."""

import pytest
from editor_programs import VIM, Terminal
from kit import NotYet, eventually
from tools import needs

pytestmark = needs("vim", "tmux")
FILES = 300
USUAL_LIMIT = "prlimit", "--nofile=1024:1024"


@pytest.mark.parametrize("programs", [1, 15])
def test_300_open_files_get_their_locks_and_leave_room_for_commands_and_streams(lab, folder, programs):
    ada, grace = folder("--copy", prepare=f"for n in $(seq {FILES}); do echo Text. > open-$n.md; done")
    ada.stop_watcher()
    ada.host.stop_daemon()
    ada.host.wrapper += USUAL_LIMIT
    ada.host.start_daemon()
    lab.meet()
    ada.start_watcher(*USUAL_LIMIT)
    names = [f"open-{number}.md" for number in range(1, FILES + 1)]
    groups = [" ".join(names[first::programs]) for first in range(programs)]
    vims = [Terminal(ada, f"{VIM} -c 'set hidden | silent argdo edit' {group}") for group in groups]
    eventually("all are open", lambda: len(ada.markers()) == FILES, 60)

    def has_all():
        if (count := len(grace.locks())) != FILES:
            raise NotYet(f"Grace sees {count} locks")
        return True

    eventually("all are claimed", has_all, 60)
    stream = ada.host.watch()
    ada.sh("byline edit budget -- true")
    stream.once("released", "budget")
    assert len(ada.host.byline("locks")) == FILES

    for vim in vims:
        vim.type(":qall", "Enter")
    eventually("all are released", lambda: not grace.locks(), 60)
