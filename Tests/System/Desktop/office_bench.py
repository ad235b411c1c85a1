"""The measurements of `scripts/bench office`."""

import pathlib
import statistics
import tempfile
import time

import kit
import labs
from office_desktop import DRAFT, begin, desktops
from office_folders import share

HANDOVERS, OPENINGS = 10, 20


def report(what, seconds):
    print(f"{what:38}{1000 * statistics.median(seconds):5.0f} / {1000 * max(seconds):.0f}")


def time_openings(desktop):
    times = {"": [], "../": []}
    for number in range(OPENINGS):
        for directory, seconds in times.items():
            desktop.create(name := f"{directory}opened-{number}.odt", DRAFT)
            seconds.append(desktop.ask("time_opening", (desktop.machine.folder / name).resolve()))
    report("opening, in a Byline folder", times[""])
    report("opening, elsewhere", times["../"])


def time_handovers(holder, taker):
    begin(holder, taker)
    seconds = []
    for number in range(HANDOVERS):
        holder.append(word := f" word{number}")
        holder.sees(word)
        taker.sees(bar="unsaved changes")
        taker.point_at("Take over")
        start = time.monotonic()
        taker.click()
        taker.sees(word, editable=True)
        seconds.append(time.monotonic() - start)
        holder, taker = taker, holder
    report("from Take over to an editable window", seconds)


def bench(*machines):
    share(*machines)
    print(f"Writer on a share, {OPENINGS} openings and {HANDOVERS} hand-overs; ms, median / slowest")
    with desktops(*machines) as (ada, grace):
        time_handovers(ada, grace)
        time_openings(ada)


with tempfile.TemporaryDirectory(prefix="byline-bench-") as scratch:
    lab = labs.Lab(pathlib.Path(scratch))
    try:
        lab.up(2)
        lab.found("Ada", "Grace")
        labs.connect([host.furnish() for host in lab.hosts])
        bench(*lab.hosts)
    finally:
        kit.end_children()
        lab("down")
