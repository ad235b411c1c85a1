"""Print the changes in a directory as inotify reports them, one a line, until killed.

usage: file_events.py DIRECTORY

The first line is "ready". Random parts of names are replaced with N.
"""

import ctypes
import os
import re
import struct
import sys

MODIFY, MOVED_FROM, MOVED_TO, CREATE, DELETE, IS_DIRECTORY = 2, 0x40, 0x80, 0x100, 0x200, 1 << 30
VERBS = {MODIFY: "write", CREATE: "create", DELETE: "delete"}


def events(descriptor):
    while data := os.read(descriptor, 65536):
        while data:
            _, mask, _, length = struct.unpack_from("iIII", data)
            name = data[16 : 16 + length].rstrip(b"\0").decode()
            data = data[16 + length :]
            name = re.sub(r"^(lu|sed)\w+", r"\1N", name)
            if not mask & IS_DIRECTORY:
                yield mask, re.sub(r"(sync-conflict-)[\w-]+", r"\1N", name)


def main(directory):
    libc = ctypes.CDLL(None)
    descriptor = libc.inotify_init()
    libc.inotify_add_watch(descriptor, directory.encode(), MODIFY | MOVED_FROM | MOVED_TO | CREATE | DELETE)
    print("ready", flush=True)
    source = None
    for mask, name in events(descriptor):
        if mask == MOVED_FROM:
            source = name
        else:
            print(f"rename {source} {name}" if mask == MOVED_TO else f"{VERBS[mask]} {name}", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
