"""The watcher goes on protecting, or says that it does not."""

import signal

from editor_programs import Office, Terminal, Vim
from harness import steadily
from kit import eventually
from session_bus import SessionBus
from tools import needs, needs_bus, needs_editors

pytestmark = needs_editors


def test_after_a_new_host_name_documents_stay_claimed_and_new_ones_are_claimed(folder):
    ada, grace = folder("--share")
    ada.sh("echo Two. > lead.md; echo Three. > brief.md")
    office = Office(ada)
    office("new")
    before = Vim(ada)
    grace.sees("Ada")
    ada.host.execute("hostname", "renamed")
    Terminal(ada, "nano --locking lead.md")
    grace.sees("Ada", name="lead.md")
    office.save_as("essay.odt")
    grace.sees("Ada", name="essay.odt")
    ada.restart_watcher()
    office.save_as("sequel.odt")
    grace.sees("Ada", name="sequel.odt")
    office("close")
    before.append("More.")
    grace.sees("Ada", "unsaved")
    assert ada.alerts() == []


@needs_bus
@needs("busctl")
def test_an_editor_hears_once_that_her_daemon_is_away_unless_she_wants_no_notifications(folder):
    ada, grace = folder("--share")
    adas, graces = SessionBus(ada.host), SessionBus(grace.host)
    grace.sh("""echo Two. > lead.md; echo 'no-notify = true' > "$BYLINE_HOME/config.toml" """)
    for station in (ada, grace):
        station.host.stop_daemon()
    grace.stop_watcher()
    grace.start("byline", "folder", "watch")
    Vim(ada)
    Vim(grace, "lead.md")
    steadily("a restart is quiet", lambda: not adas.shown, 20)
    eventually("she is told", lambda: any("not protected" in body for body in adas.open[:1]), 30)
    steadily("once", lambda: (len(adas.shown), len(graces.shown)) == (1, 0), 8)
    ada.stop_watcher(signal.SIGKILL)
    ada.host.start_daemon()
    ada.start_watcher()
    eventually("it is withdrawn", lambda: not adas.open)
