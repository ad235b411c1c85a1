"""Intercepts the opening of files, before LibreOffice looks at markers and shows "Document in Use"."""

from collections.abc import Callable
from contextlib import AbstractContextManager
from typing import Any

import unohelper
from com.sun.star.frame import XDispatchProviderInterceptor, XNotifyingDispatch, XSynchronousDispatch

# Takes a URL and the loader's arguments. Its context surrounds the load, and gives the arguments to use.
Opening = Callable[[str, tuple[Any, ...]], AbstractContextManager[tuple[Any, ...]]]


class OpenInterceptor(unohelper.Base, XDispatchProviderInterceptor):
    """On the desktop, it sees the command line, File > Open and Recent Documents."""

    def __init__(self, opening: Opening) -> None:
        self._opening = opening
        self._previous: Any = None
        self._next: Any = None

    def queryDispatch(self, url: Any, target: str, flags: int) -> Any:
        loader = self._next.queryDispatch(url, target, flags) if self._next else None
        if url.Complete.startswith("file:") and hasattr(loader, "dispatchWithReturnValue"):
            return _Loader(loader, self._opening)
        return loader

    def queryDispatches(self, requests: Any) -> tuple[Any, ...]:
        return tuple(self.queryDispatch(one.FeatureURL, one.FrameName, one.SearchFlags) for one in requests)

    def getSlaveDispatchProvider(self) -> Any:
        return self._next

    def setSlaveDispatchProvider(self, provider: Any) -> None:
        self._next = provider

    def getMasterDispatchProvider(self) -> Any:
        return self._previous

    def setMasterDispatchProvider(self, provider: Any) -> None:
        self._previous = provider


class _Loader(unohelper.Base, XNotifyingDispatch, XSynchronousDispatch):
    def __init__(self, loader: Any, opening: Opening) -> None:
        self._loader, self._opening = loader, opening

    def dispatch(self, url: Any, arguments: Any) -> None:
        self.dispatchWithReturnValue(url, arguments)

    def dispatchWithNotification(self, url: Any, arguments: Any, listener: Any) -> None:
        with self._opening(url.Main or url.Complete, arguments) as planned:
            self._loader.dispatchWithNotification(url, planned, listener)

    def dispatchWithReturnValue(self, url: Any, arguments: Any) -> Any:
        with self._opening(url.Main or url.Complete, arguments) as planned:
            return self._loader.dispatchWithReturnValue(url, planned)

    def addStatusListener(self, listener: Any, url: Any) -> None:
        self._loader.addStatusListener(listener, url)

    def removeStatusListener(self, listener: Any, url: Any) -> None:
        self._loader.removeStatusListener(listener, url)
