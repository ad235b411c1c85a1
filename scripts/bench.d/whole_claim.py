"""Counts all instructions that one claim causes in a daemon, on all threads, until it is idle again.

One of two daemons runs under callgrind for three windows of the same length: one without claims, one with its
own, and one with its colleague's. What a window has beyond the idle one is due to its claims.
"""

import importlib
import time
from pathlib import Path
from typing import Any

import callgrind
from idle import SETTLE_S

# These modules have no type annotations.
contestants: Any = importlib.import_module("contestants")
race: Any = importlib.import_module("race")

HOSTS = 2
# Each window has one round of the work that a daemon does every 30 s.
WINDOW_S = 30
# Claims are too far apart to share an acknowledgement, a beacon or a write to the disk. The last one leaves
# more than the 6 s after which a daemon returns to its slower ticks.
CLAIMS, SPACING_S = 15, 1.5


def count_window(byline: Any, profile: Path, name: str, author: int | None) -> int:
    """Returns the instructions of a window in which the host at index `author` claims, or nobody."""
    counted = byline.daemons[0]
    # New connections, because a daemon closes one that has been unused for a minute.
    runner = race.Race(byline, HOSTS)
    callgrind.control(counted, "zero")
    start = time.monotonic()
    for number in range(0 if author is None else CLAIMS):
        article = f"{name}-{number:02}".encode()
        runner.write(author, article, byline.request(article), byline.tells)
        runner.rest(start + (number + 1) * SPACING_S - time.monotonic())
    if runner.lost or time.monotonic() - start > (CLAIMS + 1) * SPACING_S:
        raise SystemExit(f"bench: a claim under callgrind takes over {SPACING_S} s: use an idle machine")
    runner.rest(start + WINDOW_S - time.monotonic())
    callgrind.control(counted, "dump")
    (dumped,) = profile.parent.glob(f"{profile.name}.*")
    # Calls from before the window have a count of 0. callgrind_annotate would add their cost to the caller's.
    text = dumped.read_text().replace("\ncalls=0 ", "\ncalls=1 ")
    dumped.unlink()
    profile.with_name(f"{profile.name}-{name}{callgrind.SUFFIX}").write_text(text)
    return callgrind.total(text)


def measure(directory: Path, policy: str) -> dict[str, int]:
    byline = contestants.Byline(policy)
    byline.start(HOSTS)
    profile = directory / policy
    callgrind.restart(byline.daemons[0], profile)
    # A first claim also prepares statements and Swift's metadata.
    race.Race(byline, HOSTS).run(2 * HOSTS, SPACING_S)
    time.sleep(SETTLE_S)
    idle = count_window(byline, profile, "idle", None)
    return {
        f"All of a claim under `{policy}`, in the {role}'s daemon":
            (count_window(byline, profile, role, author) - idle) // CLAIMS
        for author, role in enumerate(("claimant", "colleague"))}
