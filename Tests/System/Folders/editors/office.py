"""Drive a running LibreOffice as its user would.

usage: office.py PIPE new | open PATH | type TEXT | save [anyway] | save-as PATH | text | close

LibreOffice must have been started with --accept='pipe,name=PIPE;urp;'. Run this with Debian's
Python, which has the module uno.
"""

import sys
import time

import uno
import unohelper
from com.sun.star.beans import PropertyValue
from com.sun.star.connection import NoConnectException
from com.sun.star.task import XInteractionHandler


class SaveAnyway(unohelper.Base, XInteractionHandler):
    """Confirms a question, which a headless LibreOffice would cancel."""

    def handle(self, request):
        # Python cannot read the request "changed by others", so it cannot tell questions apart.
        approval = uno.getTypeByName("com.sun.star.task.XInteractionApprove")
        for choice in request.getContinuations():
            if choice.queryInterface(approval):
                choice.select()


def connect(pipe):
    local = uno.getComponentContext()
    resolver = local.ServiceManager.createInstance("com.sun.star.bridge.UnoUrlResolver")
    deadline = time.monotonic() + 10
    while True:
        try:
            return resolver.resolve(f"uno:pipe,name={pipe};urp;StarOffice.ComponentContext")
        except NoConnectException:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.2)


def main(pipe, verb, argument=""):
    services = connect(pipe).ServiceManager
    desktop = services.createInstance("com.sun.star.frame.Desktop")
    if verb == "open":
        document = desktop.loadComponentFromURL(uno.systemPathToFileUrl(argument), "_blank", 0, ())
        if not document:
            # The caller tries again, and fails if this persists.
            sys.exit(f"LibreOffice did not load {argument}")
        print("read-only" if document.isReadonly() else "editable")
        return
    if verb == "new":
        desktop.loadComponentFromURL("private:factory/swriter", "_blank", 0, ())
        return
    document = desktop.Components.createEnumeration().nextElement()
    if verb == "type":
        document.Text.insertString(document.Text.End, argument, False)
    elif verb == "save":
        # The call store() stays broken after one refusal; the menu's command recovers.
        dispatcher = services.createInstance("com.sun.star.frame.DispatchHelper")
        handler = PropertyValue(Name="InteractionHandler", Value=SaveAnyway())
        options = (handler,) if argument == "anyway" else ()
        dispatcher.executeDispatch(document.CurrentController.Frame, ".uno:Save", "", 0, options)
        print("unsaved" if document.isModified() else "saved")
    elif verb == "save-as":
        options = (PropertyValue(Name="FilterName", Value="writer8"),)
        document.storeAsURL(uno.systemPathToFileUrl(argument), options)
    elif verb == "text":
        print(document.Text.String)
    elif verb == "close":
        document.setModified(False)
        document.close(True)
    else:
        sys.exit(__doc__)


if __name__ == "__main__":
    main(*sys.argv[1:])
