"""usage: stay.py PROGRAMS

Runs three editors with the programs of that directory until a signal arrives: `scripts/demo --stay`.
"""

import contextlib
import os
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

import example
import kit
import processes
import scene
from editor import Editor

STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def app_instructions(sites: dict[Editor, str]) -> str:
    links = "\n".join(f"  {editor.editor:6} {example.link(editor, site)}" for editor, site in sites.items())
    return f"""
Open the Redux app of Sources/Web/example in two windows, in a browser on this machine:

{links}

Open an article as Ada, and type. Then open it as Grace, and press Take over.
"""


def instructions(ada: Editor, grace: Editor, folder: Path, sites: dict[Editor, str]) -> str:
    return f"""{app_instructions(sites) if sites else ""}
Ada, Grace and Linus share the folder {folder}.
Open two of their boards side by side, in a browser on this machine:

  Ada    {ada.byline("board")["url"]}
  Grace  {grace.byline("board")["url"]}

Grace has asked for school.md: answer her on Ada's board.
Both have changed {scene.DISPUTED}: press Merge on either board.
All three use your login, so a file that you open in a program counts as opened by each of them.

To run a command as Ada or Grace, in another terminal:

  {ada.command_line("who")}
  {grace.command_line("who")}

A link works once, within five minutes. Press Enter for new links.
Press Ctrl-C to stop the demo and delete its files."""


def wait_for_enter() -> None:
    """Never returns if there is no input, as in a background job."""
    signal.signal(signal.SIGTTIN, signal.SIG_IGN)
    with contextlib.suppress(OSError):
        if sys.stdin and sys.stdin.buffer.readline():
            return
    while True:
        signal.pause()


def ignore_signals() -> None:
    """Keeps a second Ctrl-C from interrupting the clean-up."""
    for number in STOP_SIGNALS:
        signal.signal(number, signal.SIG_IGN)


def stop(_number: int, _frame: object) -> None:
    ignore_signals()
    sys.exit(0)


def run(programs: Path, scratch: Path) -> None:
    print("Starting three editors on loopback ...", flush=True)
    ada = Editor("Ada", "desk-1", programs, scratch)
    grace = Editor("Grace", "laptop", programs, scratch)
    linus = Editor("Linus", "desk-2", programs, scratch)
    folder = scratch / "Articles"
    scene.set_up(ada, grace, linus, folder)
    with example.serving([ada, grace], scratch / "cms") as sites:
        while True:
            print(instructions(ada, grace, folder, sites), flush=True)
            wait_for_enter()


def main(programs: Path) -> None:
    kit.patience_seconds *= int(os.environ.get("PATIENCE") or 1)
    processes.adopt_orphans()
    for number in STOP_SIGNALS:
        signal.signal(number, stop)
    with tempfile.TemporaryDirectory(prefix="byline-demo-") as scratch:
        try:
            run(programs, Path(scratch))
        except (kit.Failure, OSError, subprocess.TimeoutExpired) as error:
            for log in sorted(Path(scratch).glob("*/*.log")):
                print(f"---- {log}\n{log.read_text()[-2000:]}", file=sys.stderr)
            sys.exit(f"demo: {error}; fix the cause, or set PATIENCE=5 on a slow machine")
        finally:
            ignore_signals()
            processes.stop_programs()


if __name__ == "__main__":
    main(Path(sys.argv[1]).absolute())
