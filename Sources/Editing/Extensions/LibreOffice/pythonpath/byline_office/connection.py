"""JSON-RPC with LSP framing to one child process."""

import contextlib
import itertools
import json
import queue
import subprocess
import threading
from collections.abc import Callable
from concurrent.futures import Future
from typing import IO, Any

Json = dict[str, Any]


class RequestError(Exception):
    """The request has no result."""


class NoAnswer(RequestError):
    """The server is missing, has ended, or took too long."""


class Connection:
    """Threads read and write the pipes, so a hung child never blocks the caller.

    `on_message` gets the child's requests and notifications. It and `on_end` run on the reading thread.
    Raises OSError if the child cannot be started.
    """

    def __init__(
        self, command: list[str], on_message: Callable[["Connection", Json], None], on_end: Callable[[], None]
    ) -> None:
        self._process = subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, cwd="/", start_new_session=True)
        self._on_message, self._on_end = on_message, on_end
        self._outgoing: queue.SimpleQueue[bytes | None] = queue.SimpleQueue()
        self._ids = itertools.count(1)
        self._unanswered: dict[int, Future[Any]] = {}
        self._lock = threading.Lock()
        self.is_open = True
        threading.Thread(target=self._read, args=[self._process.stdout], daemon=True).start()
        threading.Thread(target=self._write, args=[self._process.stdin], daemon=True).start()

    def send(self, **fields: object) -> None:
        body = json.dumps({"jsonrpc": "2.0", **fields}).encode()
        self._outgoing.put(b"Content-Length: %d\r\n\r\n%s" % (len(body), body))

    def request(self, method: str, params: Json | None) -> Future[Any]:
        answer: Future[Any] = Future()
        with self._lock:
            if self.is_open:
                number = next(self._ids)
                self._unanswered[number] = answer
                self.send(id=number, method=method, params=params)
            else:
                answer.set_exception(NoAnswer())
        return answer

    def close(self, seconds: float) -> None:
        """Closes the child's input after the last message, and gives the child some time to end."""
        self._outgoing.put(None)
        with contextlib.suppress(subprocess.TimeoutExpired):
            self._process.wait(seconds)

    def _write(self, pipe: IO[bytes]) -> None:
        with contextlib.suppress(OSError), pipe:
            while data := self._outgoing.get():
                pipe.write(data)
                pipe.flush()

    def _read(self, pipe: IO[bytes]) -> None:
        with contextlib.suppress(OSError, ValueError), pipe:
            while True:
                self._receive(_read_message(pipe))
        with self._lock:
            self.is_open = False
        self._outgoing.put(None)
        self._process.kill()
        for answer in self._unanswered.values():
            answer.set_exception(NoAnswer())
        self._process.wait()
        self._on_end()

    def _receive(self, message: Json) -> None:
        if "method" in message:
            self._on_message(self, message)
        elif answer := self._unanswered.pop(message.get("id", 0), None):
            if "error" in message:
                answer.set_exception(RequestError(message["error"]["message"]))
            else:
                answer.set_result(message.get("result"))


def _read_message(pipe: IO[bytes]) -> Json:
    """Raises ValueError at the end of the stream, and for anything but a message."""
    length = 0
    while header := pipe.readline().strip():
        name, _, value = header.partition(b":")
        if name.lower() == b"content-length":
            length = int(value)
    message = json.loads(pipe.read(length))
    if not isinstance(message, dict):
        raise ValueError("a message must be an object")
    return message
