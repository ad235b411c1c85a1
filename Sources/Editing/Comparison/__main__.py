"""The program behind `byline diff`, `byline merge` and `byline compare`.

    /usr/bin/python3 -I -B DIRECTORY diff|merge|compare OPTIONS -- PATH LABEL ...

If `diff` or `compare` fails, it exits with 1, and its only output is {error, editorText}: the message
for a terminal, and whole sentences without a command. BYLINE_LANGUAGE names the editor's language.
"""

import gc
import importlib
import signal
import sys

from byline_comparison.failure import Failure, report_failure

# Only one is imported, because `office` needs python3-uno.
PACKAGES = {"diff": "diff", "merge": "merge", "compare": "office"}


def main(command: str = "", *arguments: str) -> None:
    if command not in PACKAGES:
        sys.exit(__doc__)
    # As an exception, a signal also removes temporary files and ends child processes.
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    # A long text has many small objects without cycles, which the collector would search again and again.
    gc.set_threshold(100_000)
    try:
        module = importlib.import_module(f"byline_comparison.{PACKAGES[command]}.command")
    except Failure as failure:
        sys.exit(report_failure(failure))
    sys.exit(module.main(arguments))


if __name__ == "__main__":
    main(*sys.argv[1:])
