"""Controls LibreOffice through a pipe with a random name, which is closed again.

LibreOffice calls this process only in places where it catches errors, so that it survives our death.
That rules out dispatch interceptors and `AsyncCallback`.
"""

import contextlib
import os
import secrets
import shutil
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from typing import Any, TypeVar

from byline_comparison.failure import USE_DIFF, Failure
from byline_comparison.languages import t

try:
    import uno
    import unohelper
    from com.sun.star.document import XDocumentEventListener
    from com.sun.star.lang import XServiceInfo, XSingleComponentFactory
    from com.sun.star.task import XInteractionHandler
    from com.sun.star.util import XCloseListener
except ImportError:
    raise Failure(
        t("LibreOffice cannot be controlled without python3-uno"), t("install it"), USE_DIFF) from None

# UNO's objects have no static types.
UnoObject = Any
UnoError = uno.getClass("com.sun.star.uno.Exception")
Result = TypeVar("Result")

CONNECT_SECONDS = 120
COMMAND_SECONDS = 30


def struct(name: str, **fields: object) -> UnoObject:
    return uno.createUnoStruct(f"com.sun.star.{name}", **fields)


def constant(name: str) -> UnoObject:
    return uno.getConstantByName(f"com.sun.star.{name}")


def properties(**values: object) -> tuple[UnoObject, ...]:
    return tuple(struct("beans.PropertyValue", Name=name, Value=value) for name, value in values.items())


def failure_of(error: UnoObject) -> Failure:
    """UNO's exceptions cannot pass a generator's `with` block, which sets their traceback."""
    return Failure(t("LibreOffice failed"), t("try again"), USE_DIFF, detail=error.Message)


class Button(unohelper.Base, XSingleComponentFactory, XServiceInfo):  # type: ignore[misc]
    """The target of a bar's button: a service, which LibreOffice creates when it dispatches the URL."""

    def __init__(self, action: Callable[[], None]) -> None:
        self.action = action
        self.name = f"org.byline.compare.{secrets.token_hex(12)}"
        self.url = f"service:{self.name}"

    def createInstanceWithContext(self, context: UnoObject) -> None:
        self.action()

    def getImplementationName(self) -> str:
        return self.name

    def getSupportedServiceNames(self) -> tuple[str]:
        return (self.name,)


class CloseListener(unohelper.Base, XCloseListener):  # type: ignore[misc]
    def __init__(self, action: Callable[[], None]) -> None:
        self.action = action

    def queryClosing(self, event: UnoObject, gets_ownership: bool) -> None:
        pass

    def notifyClosing(self, event: UnoObject) -> None:
        self.action()

    def disposing(self, event: UnoObject) -> None:
        self.action()


class NewDocumentListener(unohelper.Base, XDocumentEventListener):  # type: ignore[misc]
    """Notices the last step of opening a template, which comes after the load has returned."""

    def __init__(self) -> None:
        self.is_ready = threading.Event()

    def documentEventOccured(self, event: UnoObject) -> None:
        if event.EventName == "OnNew":
            self.is_ready.set()

    def disposing(self, event: UnoObject) -> None:
        self.is_ready.set()


class Job(unohelper.Base, XInteractionHandler):  # type: ignore[misc]
    def __init__(self, work: Callable[[], Result], result: Future[Result]) -> None:
        self.work, self.result = work, result

    def handle(self, request: UnoObject) -> None:
        if not self.result.done():
            try:
                self.result.set_result(self.work())
            except Exception as error:
                self.result.set_exception(error)


class Office:
    def __init__(self, services: UnoObject) -> None:
        self.services = services
        self.desktop = services.createInstance("com.sun.star.frame.Desktop")
        self.had_window = False

    def on_main_thread(self, work: Callable[[], Result]) -> Result:
        """Runs UNO calls on LibreOffice's main thread. With GTK, windows crash it on any other.

        A load can be sent to that thread. This one fails, and the work runs as its error handler.
        """
        result: Future[Result] = Future()
        options = properties(OnMainThread=True, Hidden=True, InteractionHandler=Job(work, result))
        try:
            self.desktop.loadComponentFromURL("file:///dev/null/byline", "_blank", 0, options)
        except UnoError:
            if not result.done():
                raise
        if not result.done():
            raise Failure(t("this version of LibreOffice cannot be controlled"), command=USE_DIFF)
        return result.result()

    def dispatch(self, document: UnoObject, command: str, **arguments: object) -> None:
        helper = self.services.createInstance("com.sun.star.frame.DispatchHelper")
        frame = document.CurrentController.Frame
        helper.executeDispatch(frame, f".uno:{command}", "", 0, properties(**arguments))

    def is_running(self) -> bool:
        with contextlib.suppress(UnoError):
            return bool(self.services.getImplementationName())
        return False

    def quit_if_unused(self) -> bool:
        return not any(frame.Controller for frame in self.desktop.Frames) and self.desktop.terminate()


def start_office(*options: str) -> subprocess.Popen[bytes]:
    """Starts LibreOffice without a window. If it already runs, the process passes on the options."""
    program = shutil.which("soffice") or shutil.which("libreoffice")
    if not program:
        raise Failure(t("LibreOffice is not in PATH"), t("install libreoffice-writer"), USE_DIFF)
    if not (os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY")):
        raise Failure(t("there is no display for LibreOffice"), t("run this on your desktop"), USE_DIFF)
    # With a Python extension, LibreOffice crashes if another python3 is first in PATH.
    environment = {**os.environ, "PATH": f"/usr/bin:{os.environ.get('PATH', os.defpath)}"}
    return subprocess.Popen(
        [program, "--nologo", "--nodefault", *options], env=environment, cwd="/", start_new_session=True,
        stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)


def connect(address: str, process: subprocess.Popen[bytes]) -> UnoObject:
    resolver = uno.getComponentContext().ServiceManager.createInstance("com.sun.star.bridge.UnoUrlResolver")
    deadline = time.monotonic() + CONNECT_SECONDS
    while time.monotonic() < deadline:
        with contextlib.suppress(UnoError):
            return resolver.resolve(f"uno:{address}StarOffice.ServiceManager")
        if process.poll():
            raise Failure(
                t("LibreOffice could not start"), command=f"run `soffice` to see why, or {USE_DIFF}")
        time.sleep(0.1)
    raise Failure(
        t("LibreOffice did not answer in {seconds} seconds", {"seconds": CONNECT_SECONDS}),
        t("close its dialogs and try again"))


@contextlib.contextmanager
def running_office() -> Iterator[Office]:
    """Afterwards closes the pipe, or an unused LibreOffice."""
    address = f"pipe,name=byline-{secrets.token_hex(12)};urp;"
    process = start_office(f"--accept={address}")
    office = None
    try:
        office = Office(connect(address, process))
        yield office
    except UnoError as error:
        raise failure_of(error) from None
    finally:
        with contextlib.suppress(UnoError, subprocess.TimeoutExpired):
            # While a pipe is connected, LibreOffice outlives its last window.
            if office and (office.had_window or process.poll() is None) and office.quit_if_unused():
                process.wait(COMMAND_SECONDS)
            elif office.is_running() if office else not process.poll():
                # If LibreOffice has quit meanwhile, this starts another, which must not stay.
                start_office(f"--unaccept={address}", "--terminate_after_init").wait(COMMAND_SECONDS)
