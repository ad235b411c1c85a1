"""The program behind `byline diff`, `byline merge` and `byline compare`.

    /usr/bin/python3 -I -B DIRECTORY diff|merge|compare OPTIONS -- PATH LABEL ...
"""

import importlib
import signal
import sys

# Only one is imported, because `office` needs python3-uno.
PACKAGES = {"diff": "diff", "merge": "merge", "compare": "office"}


def main(command: str = "", *arguments: str) -> None:
    if command not in PACKAGES:
        sys.exit(__doc__)
    # As an exception, a signal also removes temporary files and ends child processes.
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    sys.exit(importlib.import_module(f"byline_comparison.{PACKAGES[command]}.command").main(arguments))


if __name__ == "__main__":
    main(*sys.argv[1:])
