"""For each program's name on standard input, prints its windows as a screen reader sees them, in JSON.

It is a process of its own, because the library stays bound to the first bus that it has used.
"""

import json
import sys

import gi
from gi.repository import GLib

gi.require_version("Atspi", "2.0")
from gi.repository import Atspi  # noqa: E402


def children_of(node):
    return filter(None, map(node.get_child_at_index, range(node.get_child_count())))


def shown_parts(node):
    return [read(one) for one in children_of(node) if one.get_state_set().contains(Atspi.StateType.SHOWING)]


def read(node):
    children, box = shown_parts(node), node.get_extents(Atspi.CoordType.SCREEN)
    center = (box.x + box.width // 2, box.y + box.height // 2)
    return node.get_role_name(), node.get_name(), node.get_description(), center, children


for line in sys.stdin:
    desktop = Atspi.get_desktop(0)
    desktop.clear_cache()
    try:
        programs = [one for one in children_of(desktop) if one.get_name() == line.strip()]
        windows = [window for program in programs for window in shown_parts(program)]
    except GLib.Error:
        # A widget has gone while it was being read.
        windows = []
    print(json.dumps(windows), flush=True)
