"""Ends the demo's programs, including those that a board's button has started and detached."""

import ctypes
import os
import signal
import subprocess
import time

PR_SET_PDEATHSIG = 1
PR_SET_CHILD_SUBREAPER = 36
STOP_SECONDS = 10
LIBC = ctypes.CDLL(None)


def adopt_orphans() -> None:
    """Makes detached descendants children of this process, so that `stop_programs` finds them."""
    LIBC.prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)


def end_with_parent() -> None:
    """Makes the calling process receive SIGTERM if its parent is killed."""
    LIBC.prctl(PR_SET_PDEATHSIG, int(signal.SIGTERM), 0, 0, 0)


def running_programs() -> set[int]:
    """Byline's programs among the children, and the shells that clean up after its watchers.

    A program is named `env` while it starts. Any other child is a window, which may have unsaved text.
    """
    command = ["pgrep", "--parent", str(os.getpid()), "--exact", "bylined?|env|sh"]
    return {int(pid) for pid in subprocess.run(command, stdout=subprocess.PIPE).stdout.split()}


def stop_programs() -> None:
    """Asks each program to stop, and kills those that do not."""
    deadline = time.monotonic() + STOP_SECONDS
    asked: set[int] = set()
    while programs := running_programs():
        for pid in programs:
            if pid not in asked:
                os.kill(pid, signal.SIGTERM)
            elif time.monotonic() > deadline:
                os.kill(pid, signal.SIGKILL)
            os.waitpid(pid, os.WNOHANG)
        asked |= programs
        time.sleep(0.1)
