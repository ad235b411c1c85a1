"""Runs functions on LibreOffice's main thread."""

import collections
import threading
import traceback
from collections.abc import Callable
from typing import Any

import unohelper
from com.sun.star.awt import XCallback

from . import unknown_api
from .office import service


class MainThread(unohelper.Base, XCallback):
    """Tasks start in the order in which they were posted, from any thread."""

    def __init__(self) -> None:
        self._callbacks = service("awt.AsyncCallback")
        self._tasks: collections.deque[Callable[[], None]] = collections.deque()
        self._lock = threading.Lock()
        self._is_stopped = False

    def post(self, task: Callable[[], None]) -> None:
        with self._lock:
            if not self._is_stopped:
                self._tasks.append(task)
                self._callbacks.addCallback(self, None)

    def post_after(self, seconds: float, task: Callable[[], None]) -> None:
        timer = threading.Timer(seconds, self.post, [task])
        timer.daemon = True
        timer.start()

    def stop(self) -> None:
        """Drops all further tasks: a callback that is added while LibreOffice quits crashes it."""
        with self._lock:
            self._is_stopped = True

    def notify(self, data: Any) -> None:
        if self._is_stopped:
            return
        try:
            with unknown_api.Guard():
                self._tasks.popleft()()
        except Exception:
            # An exception that reaches the event loop ends LibreOffice.
            traceback.print_exc()
