"""The two services that LibreOffice creates: the job that starts the extension, and the bars' buttons."""

from typing import Any

import unohelper
from byline_office import BUTTON_PROTOCOL, unknown_api
from com.sun.star.frame import XDispatch, XDispatchProvider
from com.sun.star.task import XJob


class Start(unohelper.Base, XJob):
    """Runs before the first document is loaded (Jobs.xcu)."""

    def __init__(self, context: Any) -> None:
        pass

    def execute(self, arguments: Any) -> None:
        # Even the import fails if LibreOffice lacks an interface.
        with unknown_api.Guard():
            from byline_office.extension import extension
            extension()


class Buttons(unohelper.Base, XDispatchProvider, XDispatch):
    """Receives the URL of a pressed button (ProtocolHandler.xcu)."""

    def __init__(self, context: Any) -> None:
        pass

    def queryDispatch(self, url: Any, target: str, flags: int) -> Any:
        return self if url.Complete.startswith(BUTTON_PROTOCOL) else None

    def queryDispatches(self, requests: Any) -> tuple[Any, ...]:
        return tuple(self.queryDispatch(one.FeatureURL, one.FrameName, one.SearchFlags) for one in requests)

    def dispatch(self, url: Any, arguments: Any) -> None:
        from byline_office.extension import extension
        extension().press(url.Complete)

    def addStatusListener(self, listener: Any, url: Any) -> None:
        pass

    def removeStatusListener(self, listener: Any, url: Any) -> None:
        pass


g_ImplementationHelper = unohelper.ImplementationHelper()
g_ImplementationHelper.addImplementation(Start, "org.byline.libreoffice.Start", ("com.sun.star.task.Job",))
g_ImplementationHelper.addImplementation(
    Buttons, "org.byline.libreoffice.Buttons", ("com.sun.star.frame.ProtocolHandler",))
