"""Keeps `byline lsp` running, and notices when it does not answer."""

import os
import shutil
import time
from collections.abc import Callable
from concurrent import futures
from typing import Any, Protocol

from . import limits
from .connection import Connection, Json, NoAnswer
from .languages import t
from .main_thread import MainThread

METHOD_NOT_FOUND = -32601

Reply = Callable[[Json], None]


class Client(Protocol):
    def receive(self, method: str, params: Json, reply: Reply) -> bool:
        """Handles a request or a notification, and returns whether its method is known."""

    def server_started(self) -> None:
        """A new process runs, which knows no document yet."""

    def availability_changed(self) -> None:
        """`Server.is_available` has changed."""


class Server:
    def __init__(self, main: MainThread, client: Client) -> None:
        self._main, self._client = main, client
        self._connection: Connection | None = None
        self._start_times: list[float] = []
        self._has_quit = False
        self.is_available = True

    def start(self) -> None:
        """Starts the process, unless it runs or has been started too often lately."""
        if self._has_quit or (self._connection and self._connection.is_open):
            return
        self._connection = self._spawn()
        if not self._connection:
            self._set_available(False)
            return
        options = {"reportsWindows": True}
        self._send("initialize", {"processId": os.getpid(), "initializationOptions": options})
        self.notify("initialized", {})
        self._client.server_started()

    def quit(self) -> None:
        self._has_quit = True
        if self._connection:
            self._connection.request("shutdown", None)
            self._connection.send(method="exit")
            self._connection.close(limits.QUIT_SECONDS)

    def disconnect(self) -> None:
        """Unlike `quit`, this does not report the documents as closed. The folder watcher takes them over."""
        self._has_quit = True
        if self._connection:
            self._connection.close(0)
        self._connection = None

    def notify(self, method: str, params: Json) -> None:
        if self._connection:
            self._connection.send(method=method, params=params)

    def request(self, method: str, params: Json) -> Any:
        """Blocks until the result arrives. Raises RequestError if there is none in time."""
        self.start()
        try:
            return self._send(method, params).result(limits.ANSWER_SECONDS)
        except futures.TimeoutError:
            self._set_available(False)
            raise NoAnswer from None

    def execute(self, command: str, arguments: list[Any], on_error: Callable[[str], None]) -> None:
        """Sends a button's command without waiting for it."""
        def check() -> None:
            if not answer.done():
                self._set_available(False)

        def finish() -> None:
            if isinstance(error := answer.exception(), NoAnswer):
                on_error(t("Byline was interrupted. Try again."))
            elif error:
                on_error(str(error))

        answer = self._send("workspace/executeCommand", {"command": command, "arguments": arguments})
        answer.add_done_callback(lambda _: self._main.post(finish))
        self._main.post_after(limits.COMMAND_SECONDS, check)

    def _spawn(self) -> Connection | None:
        now = time.monotonic()
        self._start_times = [one for one in self._start_times if now - one < limits.START_PERIOD_SECONDS]
        # A desktop session's PATH may lack the directory of `scripts/install --user`.
        program = shutil.which("byline") or shutil.which(os.path.expanduser("~/.local/bin/byline"))
        if not program or len(self._start_times) >= limits.STARTS_PER_PERIOD:
            return None
        self._start_times.append(now)
        try:
            return Connection(
                [program, "lsp"],
                lambda connection, message: self._main.post(lambda: self._receive(connection, message)),
                lambda: self._main.post(self.start))
        except OSError:
            return None

    def _send(self, method: str, params: Json) -> futures.Future[Any]:
        def note_answer() -> None:
            if connection and connection.is_open:
                self._set_available(True)

        answer: futures.Future[Any] = futures.Future()
        if connection := self._connection:
            answer = connection.request(method, params)
            answer.add_done_callback(lambda _: self._main.post(note_answer))
        else:
            answer.set_exception(NoAnswer())
        return answer

    def _receive(self, connection: Connection, message: Json) -> None:
        def reply(result: Json) -> None:
            connection.send(id=message["id"], result=result)

        if connection is not self._connection or not connection.is_open:
            return
        self._set_available(True)
        method = message["method"]
        if not self._client.receive(method, message.get("params") or {}, reply) and "id" in message:
            error = {"code": METHOD_NOT_FOUND, "message": f"unknown method {method}"}
            connection.send(id=message["id"], error=error)

    def _set_available(self, is_available: bool) -> None:
        if is_available != self.is_available:
            self.is_available = is_available
            self._client.availability_changed()
