"""One open file: passes the editor's actions and the server's messages to the parts that handle them."""

import contextlib
import time
from collections.abc import Callable
from typing import Any

from . import loading, messages, office, saving
from .bars import ERROR_SEVERITY, Bar
from .connection import Json
from .display import Display
from .main_thread import MainThread
from .reloader import Reloader
from .reporter import Reporter
from .saver import Saver
from .scheduler import Scheduler
from .server import Reply, Server
from .window import Window

SAVE_EVENTS = ("OnSave", "OnSaveAs", "OnCopyTo")


class Document:
    """Outlives its model, which each reload replaces."""

    def __init__(
        self, model: Any, server: Server, main: MainThread, is_office_busy: Callable[[], bool]
    ) -> None:
        self._server = server
        self._window = Window(model, self._handle_event, lambda: main.post(self._reporter.report_key))
        self._scheduler = Scheduler(self._window, main, self.update, is_office_busy)
        self._reporter: Reporter = Reporter(self._window, self._scheduler, server)
        self._saver = Saver(self._window, self._scheduler, server, self._reporter)
        self._reloader = Reloader(self._window, self._scheduler, server, self._reporter, self._saver)
        self._display = Display(self._window, self._scheduler, server, self._reporter, self._reloader)
        if office.is_spreadsheet(model):
            main.post(self._reporter.watch_cells)

    @property
    def url(self) -> str:
        return self._window.url

    @property
    def model(self) -> Any:
        return self._window.model

    @property
    def is_working(self) -> bool:
        return self._scheduler.is_working

    @property
    def is_busy(self) -> bool:
        return self._scheduler.is_busy

    # What the editor does.

    def did_load(self, model: Any, plan: loading.LoadPlan | None) -> None:
        self._reporter.did_load(model, plan)

    def did_save_as(self, old_url: str | None) -> None:
        self._reporter.did_save_as(old_url)

    def did_add_window(self) -> None:
        self._window.keyboard.attach()
        self._scheduler.update_soon()

    def report(self) -> None:
        self._reporter.report()

    def close(self) -> None:
        """Stops following the model, which lives on after Save As."""
        self._window.is_closed = True
        for _, reply in self._reporter.yields:
            reply({"result": "failed"})
        self._window.stop_listening()
        self._display.bars.replace([], self.model)
        self._window.remove_private_copy()
        self._window.restore_edit_mode()

    def abandon(self) -> bool:
        """Leaves the window to the editor and the watcher. Returns whether a bar tells her so.

        Any step may be the one that this LibreOffice does not know.
        """
        window, is_told = self._window, False
        window.is_closed = True
        window.keyboard.refuses_typing = False
        for step in (window.keyboard.resume, window.keyboard.detach, window.restore_edit_mode):
            with contextlib.suppress(Exception):
                step()
        with contextlib.suppress(Exception):
            bars = [messages.off(), messages.detached()] if window.is_detached else [messages.off()]
            is_told = self._display.bars.replace(bars, self.model)
        return is_told

    def press(self, url: str) -> None:
        """Performs a button's action, if the button is one of this document's."""
        if self._window.is_closed or self.is_busy or not (action := self._display.bars.action_for(url)):
            return
        # In a bar, Space would press the button again.
        self.model.getCurrentController().ComponentWindow.setFocus()
        if action["command"] == "byline.reload":
            self._reloader.try_again()
        elif action["command"] == "byline.saveCopy":
            if saving.has_password(self.model):
                self.show_message(messages.copy_needs_password())
            office.run_command(self.model.getCurrentController(), ".uno:SaveACopy")
        else:
            self._server.execute(
                action["command"], action.get("arguments", []),
                lambda error: self.show_message(Bar(ERROR_SEVERITY, error)))

    def _handle_event(self, name: str, model: Any) -> None:
        if name == "OnSave" and self._window.is_closed and self._window.is_detached:
            # The document is abandoned, and her text would go to the private copy.
            saving.veto()
        if name == "OnSaveAsDone" and self._window.is_closed:
            self._window.remove_private_copy()
        if self.is_working or self._window.is_closed or model != self.model:
            return
        if name in SAVE_EVENTS:
            self._saver.will_save(name)
        elif name.removesuffix("Done").removesuffix("Failed") in SAVE_EVENTS:
            self._saver.did_end_save(name)
        elif name == "OnLoad":
            # LibreOffice adds its own bar for a read-only document only now.
            self._scheduler.update_soon()
        elif name in ("OnModifyChanged", "OnModeChanged"):
            self._scheduler.update_soon()

    # What the server asks for.

    def set_state(self, state: Json) -> None:
        if self._reporter.state and state.get("holder") != self._reporter.state.get("holder"):
            self._display.drop_message_unless_error()
        self._reporter.set_state(state)
        # States that have already arrived supersede this one.
        self._scheduler.update_soon()

    def request_yield(self, may_save: bool, reply: Reply) -> None:
        self._reporter.yields.append((may_save, reply))
        self.update()

    def show_message(self, message: Bar) -> None:
        self._display.show_message(message)

    def update(self) -> None:
        """Does all outstanding work. A load or a save calls it again when it ends."""
        if self._window.is_closed or self.is_busy:
            return
        self._reporter.report_mode()
        self._reporter.report_modified()
        self._saver.answer_yields()
        if self._reloader.needs_reload():
            self._reloader.reload_or_wait()
        if time.monotonic() >= self._window.resume_time:
            self._window.keyboard.resume()
        self._window.keyboard.refuses_typing = self._reloader.waits_for_reload()
        self._display.show_bars()
