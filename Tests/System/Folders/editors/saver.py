"""Save a document of 5 MB repeatedly, by temporary file and rename, as GNOME's programs do.

usage: saver.py PATH FIRST COUNT

Each save begins with its number, counted from FIRST. Prints a line for each save that fails.
"""

import os
import random
import sys
import time


def main(path, first, count):
    for number in range(int(first), int(first) + int(count)):
        with open(".saving", "wb") as file:
            file.write(f"{number}\n".encode() + b"x" * 5_000_000)
        # The watcher of 0.5.0 read a document 250 ms after each change.
        time.sleep(random.Random(number).uniform(0, 0.6))
        try:
            os.rename(".saving", path)
        except OSError as error:
            print(f"save {number}: {error}")


if __name__ == "__main__":
    main(*sys.argv[1:])
