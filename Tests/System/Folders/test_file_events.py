"""The real programs make the file events on which the simulator of documents is built."""

import signal

from editor_programs import VIM, Office, Terminal, arrives, recorded_events, start_syncthing
from kit import eventually
from tools import needs_editors

pytestmark = needs_editors
VIM_KEYS = ["A More.", "Escape", ":w", "Enter"], [":q", "Enter"]
PROGRAMS = [
    ("vim", f"{VIM} --cmd 'set updatetime=999999'", *VIM_KEYS),
    ("neovim", "nvim --clean -n", *VIM_KEYS),
    ("nano", "nano --locking", ["More. ", "C-s"], ["C-x"]),
    ("emacs", "emacs -nw -Q", ["More. ", "C-x", "C-s"], ["C-x", "C-c"]),
]


def test_real_text_editors_still_cause_the_file_events_that_were_recorded_from_them(folder):
    ada, _ = folder("--copy")
    for name, command, saving, quitting in PROGRAMS:
        ada.sh("echo Draft. > story.md; rm -f story.md~")
        with recorded_events(ada, name):
            terminal = Terminal(ada, f"{command} story.md")
            terminal.shows("Draft.")
            terminal.type(*saving)
            eventually("it is saved", lambda: "More." in ada.text())
            if name == "vim":
                ada.sees("Ada", "saved")
            terminal.type(*quitting)
    with recorded_events(ada, "sed"):
        ada.sh("sed -i s/More/Less/ story.md")
    ada.sh("git init -q .; git add story.md; echo Changed > story.md")
    with recorded_events(ada, "git"):
        ada.sh("git checkout -q story.md")

    office = Office(ada)
    office("new")
    office.save_as("story.odt")
    office("close")
    with recorded_events(ada, "libreOffice"):
        office.open("story.odt")
        office("type", "More.")
        office("save")
        office("close")


def test_syncthing_makes_the_file_events_that_the_simulated_one_makes(folder):
    ada, grace = folder("--copy --write-ignores", prepare="mkdir .stfolder")
    _, graces = start_syncthing(ada, grace)
    grace.sh("echo Start > story.md")
    arrives(ada, "Start")
    with recorded_events(ada, "syncthing"):
        grace.sh("echo Second > story.md")
    # Neither hears of the other's change before it has made its own.
    graces.send_signal(signal.SIGSTOP)
    ada.sh("echo Older > story.md; touch -d '-1 minute' story.md")
    grace.sh("echo Newer > story.md")
    with recorded_events(ada, "syncthing conflict"):
        graces.send_signal(signal.SIGCONT)
