"""Chooses a document's bars: the server's, the extension's own, and one passing message."""

from . import messages
from .bars import ERROR_SEVERITY, Bar, Bars
from .reloader import Reloader
from .reporter import Reporter
from .scheduler import Scheduler
from .server import Server
from .window import Window


class Display:
    def __init__(
        self, window: Window, scheduler: Scheduler, server: Server, reporter: Reporter, reloader: Reloader
    ) -> None:
        self._window, self._scheduler = window, scheduler
        self._server, self._reporter = server, reporter
        self._reloader = reloader
        self.bars = Bars()
        self._message: messages.PassingMessage | None = None

    def show_message(self, message: Bar) -> None:
        self._message = messages.PassingMessage(message)
        self._scheduler.update()

    def drop_message_unless_error(self) -> None:
        if self._message and self._message.bar.severity != ERROR_SEVERITY:
            self._message = None

    def show_bars(self) -> None:
        window = self._window
        window.lock_edit_mode(window.is_read_only and not window.is_view_only and self._server.is_available)
        if window.is_hidden():
            return
        current = self._current_bars()
        is_office_busy = self._scheduler.is_office_busy()
        if not self.bars.show(current, window.model, window.is_edit_mode_locked, is_office_busy):
            self._scheduler.postpone()
        elif self._message:
            self._message.did_show(self._scheduler.main, self._scheduler.update)

    def _current_bars(self) -> list[Bar]:
        current = [
            Bar(bar["severity"], bar["message"], tuple(bar["actions"]))
            for bar in self._reporter.state.get("bars", [])
        ]
        if not self._server.is_available:
            current = [messages.no_server()]
        if self._window.is_modified():
            if self._window.is_detached and all(bar.severity != ERROR_SEVERITY for bar in current):
                current.append(messages.detached())
            if self._window.would_drop_words:
                current.append(messages.format_drops_words())
        elif self._reloader.needs_reload() and (reason := self._reloader.reason_to_wait()):
            current.append(reason)
        message = self._message
        if message and not message.has_expired and all(bar.message != message.bar.message for bar in current):
            current.append(message.bar)
        return current
