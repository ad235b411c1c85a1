"""Routes LibreOffice's events and the server's messages to the open documents."""

import contextlib
import functools
import pathlib
from collections.abc import Iterator
from typing import Any

import unohelper
from com.sun.star.frame import XTerminateListener

from . import detaching, limits, unknown_api
from .bars import Bar
from .connection import Json
from .document import Document
from .files import is_in_folder, is_writable, path_of
from .focus import focus_opened
from .languages import set_language
from .loading import LoadPlan, plan_load
from .main_thread import MainThread
from .office import EventListener, controllers_of, format_of, may_be_reloading, service, value_of
from .opening import OpenInterceptor
from .server import Reply, Server


class Extension(unohelper.Base, XTerminateListener):
    def __init__(self) -> None:
        self._main = MainThread()
        self._server = Server(self._main, self)
        self._documents: dict[pathlib.Path, Document] = {}
        # The files that are being opened.
        self._plans: dict[pathlib.Path, LoadPlan | None] = {}
        self._message_for_opening: Bar | None = None
        self._is_off = False
        unknown_api.set_handler(lambda: self._main.post(self._turn_off))
        desktop = service("frame.Desktop")
        desktop.addTerminateListener(self)
        desktop.registerDispatchProviderInterceptor(OpenInterceptor(self._opening))
        service("frame.GlobalEventBroadcaster").addDocumentEventListener(EventListener(self._handle_event))
        self._server.start()

    def _turn_off(self) -> None:
        if self._is_off:
            return
        self._is_off = True
        self._server.disconnect()
        are_told = [document.abandon() for document in self._documents.values()]
        self._documents.clear()
        if not are_told or not all(are_told):
            unknown_api.show_in_dialog()

    # From the server.

    def receive(self, method: str, params: Json, reply: Reply) -> bool:
        document = self._documents.get(path_of(params.get("uri", "")))
        if method == "byline/state":
            set_language(params.get("language"))
            if document:
                document.set_state(params)
        elif method == "byline/yield":
            if document:
                document.request_yield(params["save"], reply)
            else:
                reply({"result": "failed"})
        elif method == "window/showMessage":
            # Each bar already has Byline as its title.
            text = params["message"].removeprefix("Byline: ")
            self._show_message(Bar(params["type"], text))
        else:
            return False
        return True

    def server_started(self) -> None:
        for document in self._documents.values():
            document.report()

    def availability_changed(self) -> None:
        for document in self._documents.values():
            self._main.post(document.update)

    def _show_message(self, message: Bar) -> None:
        """Shows it in the current window if that has an article, and otherwise in all that have one."""
        if not self._documents:
            self._message_for_opening = message
        current = self._document_of(service("frame.Desktop").getCurrentComponent())
        for document in [current] if current else list(self._documents.values()):
            document.show_message(message)

    # From LibreOffice.

    def press(self, url: str) -> None:
        # The action may remove the button, whose handler is still running.
        for document in self._documents.values():
            self._main.post(functools.partial(document.press, url))

    def queryTermination(self, event: Any) -> None:
        pass

    def notifyTermination(self, event: Any) -> None:
        self._main.stop()
        self._server.quit()

    def disposing(self, event: Any) -> None:
        self._main.stop()

    @contextlib.contextmanager
    def _opening(self, url: str, arguments: tuple[Any, ...]) -> Iterator[tuple[Any, ...]]:
        path, plan = path_of(url), None
        with unknown_api.Guard():
            if is_in_folder(url) and path not in self._documents and not value_of("AsTemplate", arguments):
                plan = plan_load(self._server, url, value_of("ReadOnly", arguments) or not is_writable(url))
            if plan:
                # LibreOffice reports an unreadable file itself.
                with contextlib.suppress(OSError):
                    arguments = tuple({one.Name: one for one in arguments + plan.arguments()}.values())
        self._plans[path] = plan
        try:
            yield arguments
        finally:
            self._plans.pop(path, None)
            if document := self._documents.get(path):
                self._main.post(functools.partial(self._focus_if_open, document))
                self._main.post(document.update)

    def _focus_if_open(self, document: Document) -> None:
        # A script may have closed it already.
        if document in self._documents.values():
            focus_opened(document.model)

    def _handle_event(self, name: str, model: Any) -> None:
        if self._is_off:
            return
        if name == "OnViewCreated":
            self._did_create_view(model)
        elif name == "OnSaveAsDone":
            self._did_save_as(model)
        elif name == "OnUnload" and (document := self._document_of(model)) and not document.is_working:
            url = document.url
            self._remove(document)
            self._report_close(url, model)

    def _report_close(self, url: str, model: Any, seconds: int = limits.RELOAD_SECONDS) -> None:
        """A reload can take seconds, and closing the document would end its lock meanwhile.

        A model that a macro has loaded may never get a window, so the wait has a limit.
        """
        if self._is_off or path_of(url) in self._documents:
            return
        if seconds > 0 and may_be_reloading(url, besides=model):
            self._main.post_after(1, functools.partial(self._report_close, url, model, seconds - 1))
        else:
            self._server.notify("textDocument/didClose", {"textDocument": {"uri": url}})

    def _did_create_view(self, model: Any) -> None:
        if document := self._document_of(model):
            document.did_add_window()
        elif origin := detaching.origin_of(model):
            self._main.post(functools.partial(self._load_instead, origin, model))
        elif _is_article(model):
            path = path_of(model.getURL())
            document = self._documents.get(path) or self._add(model)
            if not document.is_working:
                document.did_load(model, self._plans.get(path))
            if message := self._message_for_opening:
                self._message_for_opening = None
                self._main.post(functools.partial(document.show_message, message))

    def _load_instead(self, url: str, model: Any) -> None:
        with self._opening(url, format_of(model)) as arguments:
            model.getCurrentController().getFrame().loadComponentFromURL(url, "_self", 0, arguments)

    def _did_save_as(self, model: Any) -> None:
        old = self._document_of(model)
        if old and (old.is_working or old.url == model.getURL()):
            return
        if old:
            self._remove(old)
        if _is_article(model):
            if replaced := self._documents.get(path_of(model.getURL())):
                self._remove(replaced)
            self._add(model).did_save_as(old.url if old else None)
        elif old:
            self._server.notify("textDocument/didClose", {"textDocument": {"uri": old.url}})

    def _add(self, model: Any) -> Document:
        document = Document(model, self._server, self._main, self._is_busy)
        self._documents[path_of(document.url)] = document
        return document

    def _remove(self, document: Document) -> None:
        del self._documents[path_of(document.url)]
        document.close()

    def _document_of(self, model: Any) -> Document | None:
        return next((one for one in self._documents.values() if one.model == model), None)

    def _is_busy(self) -> bool:
        return bool(self._plans) or any(one.is_busy for one in self._documents.values())


def _is_article(model: Any) -> bool:
    """False also for a conversion or a preview, and for a database, whose window has no bars."""
    if not is_in_folder(model.getURL()):
        return False
    arguments = model.getArgs()
    if value_of("Preview", arguments) or (value_of("Hidden", arguments) and model.isReadonly()):
        return False
    return any(hasattr(controller, "appendInfobar") for controller in controllers_of(model))


@functools.cache
def extension() -> Extension:
    """The one instance, which the first call starts."""
    return Extension()
