"""Talks to the resolver, the program that holds the article's lock and replaces the article.

Each message is a line of JSON. The resolver begins with {"mayUse": true} or {"mayUse": false, "reason"}.
It answers {"use": PATH} with {"used": SENTENCE} or {"refused": SENTENCE}. It releases the lock when
its input ends.
"""

import contextlib
import json
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import IO, Any, cast

from byline_comparison.failure import Failure
from byline_comparison.languages import t

Message = dict[str, Any]

EXIT_SECONDS = 30


class Resolver:
    def __init__(self, process: subprocess.Popen[bytes]) -> None:
        self.input, self.output = cast(IO[bytes], process.stdin), cast(IO[bytes], process.stdout)
        self.greeting = self.receive()

    def receive(self) -> Message:
        """Returns an empty message once the resolver has ended."""
        with contextlib.suppress(ValueError):
            return dict(json.loads(self.output.readline()))
        return {}

    def use(self, path: Path) -> None:
        # `receive` reports a resolver that has ended.
        with contextlib.suppress(BrokenPipeError):
            self.input.write(json.dumps({"use": str(path)}).encode() + b"\n")

    def release(self) -> None:
        self.input.close()


@contextlib.contextmanager
def running_resolver(command: list[str]) -> Iterator[Resolver]:
    with tempfile.TemporaryFile() as errors:
        try:
            process = subprocess.Popen(
                command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, bufsize=0)
        except OSError as error:
            raise Failure(
                t("a part of Byline cannot run"), t("install it again"), detail=str(error)) from None
        resolver = Resolver(process)
        try:
            if not resolver.greeting:
                errors.seek(0)
                message = errors.read().decode(errors="replace").strip()
                raise Failure(t("the article could not be claimed"), t("try again"), detail=message)
            yield resolver
        finally:
            resolver.release()
            # It may still be reading the merged text.
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(EXIT_SECONDS)
