"""A second extension, through which the tests look into LibreOffice.

It answers on the main thread. A remote UNO client would run on another one, and race with reloads.
"""

import json
import os
import socket
import sys
import threading
import time
import traceback

import uno
import unohelper
from com.sun.star.accessibility.AccessibleRole import FILLER, PANEL, PUSH_BUTTON, STATIC
from com.sun.star.awt import XCallback
from com.sun.star.beans import NamedValue, PropertyValue
from com.sun.star.document import XDocumentEventListener
from com.sun.star.lang import IllegalArgumentException
from com.sun.star.task import XJob

FORMATS = {
    "odt": ("swriter", "writer8"), "docx": ("swriter", "MS Word 2007 XML"),
    "ods": ("scalc", "calc8"), "xlsx": ("scalc", "Calc MS Excel 2007 XML"),
    "csv": ("scalc", "Text - txt - csv (StarCalc)"), "txt": ("swriter", "Text"),
    "odp": ("simpress", "impress8"), "pptx": ("simpress", "Impress MS PowerPoint 2007 XML"),
}


def service(name):
    return uno.getComponentContext().ServiceManager.createInstance(f"com.sun.star.{name}")


def properties(**values):
    return tuple(PropertyValue(Name=name, Value=value) for name, value in values.items() if value)


def text_in(model):
    """The body of a text, the first cell of a spreadsheet, or the first title of a presentation."""
    if hasattr(model, "Sheets"):
        return model.Sheets[0].getCellByPosition(0, 0)
    return model.Text if hasattr(model, "Text") else model.DrawPages[0][0]


def controls_in(context):
    """The accessible controls of a window, apart from its menus, toolbars, sidebar and document."""
    for index in range(context.AccessibleChildCount):
        child = context.getAccessibleChild(index)
        if part := child and child.AccessibleContext:
            yield from controls_in(part) if part.AccessibleRole in (PANEL, FILLER) else [part]


def gtk():
    """GTK 3, if LibreOffice uses it. UNO does not see its widgets."""
    if os.environ["SAL_USE_VCLPLUGIN"] != "gtk3":
        return None
    import gi
    gi.require_version("Gtk", "3.0")
    from gi.repository import Gtk
    return Gtk


def widgets_in(widget):
    if widget.get_mapped():
        yield widget
        for child in widget.get_children() if isinstance(widget, gtk().Container) else ():
            yield from widgets_in(child)


def gtk_buttons(widgets):
    buttons = {}
    for button in (one for one in widgets if isinstance(one, gtk().Button)):
        area, (_, x, y) = button.get_allocation(), button.get_window().get_origin()
        for label in (one for one in widgets_in(button) if isinstance(one, gtk().Label)):
            buttons[label.get_text()] = [x + area.x + area.width // 2, y + area.y + area.height // 2]
    return buttons


def gtk_bars_in(frame):
    windows = [one for one in gtk().Window.list_toplevels() if one.get_title() == frame.Title]
    bars = [one for top in windows for one in widgets_in(top) if gtk().Buildable.get_name(one) == "InfoBar"]
    widgets = [widget for bar in bars for widget in widgets_in(bar)]
    messages = [one.get_buffer().props.text for one in widgets if isinstance(one, gtk().TextView)]
    return {"bars": " ".join(messages), "buttons": gtk_buttons(widgets)}


def bars_in(frame):
    return gtk_bars_in(frame) if gtk() else controls_of(frame.ComponentWindow)


def controls_of(window):
    """The messages of the bars, and the centre of each button on the screen."""
    messages, buttons = [], {}
    for control in controls_in(sys.modules["byline_office.office"].accessible_context(window)):
        if control.AccessibleRole == PUSH_BUTTON:
            corner, size = control.LocationOnScreen, control.Size
            buttons[control.AccessibleName] = [corner.X + size.Width // 2, corner.Y + size.Height // 2]
        elif control.AccessibleRole == STATIC:
            messages.append(control.AccessibleName)
    return {"bars": " ".join(messages), "buttons": buttons}


class Probe(unohelper.Base, XJob, XCallback, XDocumentEventListener):
    def __init__(self, context):
        self.desktop, self.dialogs, self.clients = service("frame.Desktop"), 0, {}

    def execute(self, arguments):
        if path := os.environ.get("PROBE_SOCKET"):
            service("frame.GlobalEventBroadcaster").addDocumentEventListener(self)
            listener = socket.create_server(path, family=socket.AF_UNIX)
            callbacks = service("awt.AsyncCallback")
            threading.Thread(target=self.serve, args=[listener, callbacks], daemon=True).start()

    def serve(self, listener, callbacks):
        while True:
            client = listener.accept()[0]
            self.clients[client.fileno()] = client
            callbacks.addCallback(self, client.fileno())

    def notify(self, number):
        with self.clients.pop(number) as client, client.makefile() as lines:
            verb, *arguments = json.loads(lines.readline())
            try:
                answer = {"result": getattr(self, verb)(*arguments)}
            except Exception:
                answer = {"error": traceback.format_exc()}
            client.sendall(json.dumps(answer).encode())

    def documentEventOccured(self, event):
        self.dialogs += event.EventName == "DialogExecute"

    def disposing(self, event):
        pass

    def trace(self):
        """Logs the messages between the extension and its server."""
        def log(arrow, message):
            print(f"{time.time() % 1000:.2f} {arrow} {json.dumps(message)}", file=sys.stderr, flush=True)

        connection = sys.modules["byline_office.connection"].Connection
        send, receive = connection.send, connection._receive
        connection.send = lambda self, **fields: (log(">", fields), send(self, **fields))
        connection._receive = lambda self, message: (log("<", message), receive(self, message))

    def remove_method(self):
        """Makes the extension call a method that no LibreOffice has, as it does in a newer one."""
        sys.modules["byline_office.focus"].is_active = lambda controller: controller.getNothing()

    def finish_layout(self):
        service("awt.Toolkit").processEventsToIdle()

    def is_dialog_open(self):
        return sys.modules["byline_office.dialogs"].is_dialog_open()

    def active_title(self):
        """The window that LibreOffice takes for active. With GTK it can differ from the X server's."""
        return self.desktop.CurrentFrame.Title

    def maximize(self):
        self.desktop.CurrentFrame.ContainerWindow.IsMaximized = True

    def has_search_field(self):
        return self.desktop.CurrentFrame.LayoutManager.isElementVisible("private:resource/toolbar/findbar")

    def gtk_title(self):
        return next((one.get_title() for one in gtk().Window.list_toplevels() if one.is_active()), "")

    def dialog_buttons(self):
        """The centre of each button of the open dialogs, with GTK."""
        # GTK calls a dialog mapped before the window manager has shown it.
        active = [one for one in gtk().Window.list_toplevels() if one.is_active()]
        windows = [one for one in active if isinstance(one, gtk().Dialog)]
        buttons = gtk_buttons(widget for window in windows for widget in widgets_in(window))
        # An extension's message box is not native.
        toolkit = service("awt.Toolkit")
        for window in map(toolkit.getTopWindow, range(toolkit.TopWindowCount)):
            if hasattr(window, "MessageText") and window.isVisible():
                buttons |= controls_of(window)["buttons"]
        return buttons

    def count_dialogs(self):
        return self.dialogs

    def look(self, name):
        """What the window of a file shows. None without one, and during a load or a save."""
        if sys.modules["byline_office.extension"].extension()._is_busy():
            return None
        for frame in self.desktop.Frames:
            model = frame.Controller and frame.Controller.Model
            if model and model.URL and uno.fileUrlToSystemPath(model.URL).endswith(f"/{name}"):
                return {
                    "text": text_in(model).String, "editable": not model.isReadonly(),
                    "modified": model.isModified(), "input": frame.Controller.ComponentWindow.isEnabled(),
                    "active": service("awt.Toolkit").ActiveTopWindow == frame.ContainerWindow,
                    **bars_in(frame),
                }
        return None

    def place(self):
        """In Writer, the cursor's position and the top of the visible area, in twips."""
        x, y, _, _, top, *_ = map(int, self.desktop.CurrentFrame.Controller.ViewData.split(";"))
        return {"cursor": [x, y], "top": top}

    def select_title(self):
        self.desktop.CurrentFrame.Controller.select(text_in(self.desktop.CurrentComponent))

    def add_sheet(self):
        model = self.desktop.CurrentComponent
        model.Sheets.insertNewByName("Notes", 1)
        model.CurrentController.ActiveSheet = model.Sheets[1]

    def link_to(self, path):
        """Makes the current spreadsheet refer to another one."""
        sheet = self.desktop.CurrentComponent.Sheets[0]
        sheet.getCellByPosition(0, 0).Formula = f"='{uno.systemPathToFileUrl(path)}'#$Sheet1.A1"

    def load_without_window(self, path):
        """Keeps a spreadsheet loaded, as a macro can."""
        self.loaded = service("sheet.SpreadsheetDocument")
        self.loaded.load(properties(URL=uno.systemPathToFileUrl(path), FilterName="calc8", ReadOnly=True))

    def count_models(self, path):
        url = uno.systemPathToFileUrl(path)
        return sum(url == model.URL for model in service("frame.GlobalEventBroadcaster"))

    def create(self, path, text, password):
        factory, name = FORMATS[path.rpartition(".")[2]]
        url = f"private:factory/{factory}"
        model = self.desktop.loadComponentFromURL(url, "_blank", 0, properties(Hidden=True))
        if factory == "simpress":
            model.DrawPages[0].Layout = 0
        text_in(model).String = text
        options = properties(FilterName=name, Password=password)
        if password and path.endswith("x"):
            data = (NamedValue("CryptoType", "Standard"), NamedValue("OOXPassword", password))
            options += properties(EncryptionData=uno.Any("[]com.sun.star.beans.NamedValue", data))
        model.storeToURL(uno.systemPathToFileUrl(path), options)
        model.close(True)

    def read(self, path, password):
        options = properties(Hidden=True, ReadOnly=True, Password=password)
        try:
            model = self.desktop.loadComponentFromURL(uno.systemPathToFileUrl(path), "_blank", 0, options)
        except IllegalArgumentException:
            return None
        text = model and text_in(model).String
        if model:
            model.close(True)
        return text

    def open(self, path):
        """Opens a file as File > Open does."""
        url = uno.createUnoStruct("com.sun.star.util.URL")
        url.Complete = uno.systemPathToFileUrl(path)
        model = self.desktop.queryDispatch(url, "_blank", 0).dispatchWithReturnValue(url, ())
        self.opened = model.CurrentController.Frame

    def append(self, text):
        self.opened.Controller.Model.Text.End.String = text

    def save_anyway(self):
        """Saves as an editor who confirms "changed by others", which cifs causes without a reason."""
        return sys.modules["byline_office.saving"].save(self.opened.Controller.Model)

    def time_opening(self, path):
        start = time.monotonic()
        self.open(path)
        seconds = time.monotonic() - start
        self.opened.Controller.Model.close(True)
        return seconds

    def command(self, command):
        service("frame.DispatchHelper").executeDispatch(self.desktop.CurrentFrame, command, "", 0, ())

    def post_command(self, command):
        """Returns at once, for a command that opens a dialog."""
        url = uno.createUnoStruct("com.sun.star.util.URL")
        url.Complete = command
        url = service("util.URLTransformer").parseStrict(url)[1]
        self.desktop.CurrentFrame.queryDispatch(url, "", 0).dispatch(url, ())

    def recent_documents(self):
        path = "/org.openoffice.Office.Histories/Histories"
        return sys.modules["byline_office.office"].configuration(path)["PickList"].ItemList.ElementNames

    def configure(self, path, name, value):
        settings = sys.modules["byline_office.office"].configuration(path)
        settings.setPropertyValue(name, value)
        settings.commitChanges()

    def save_every_minute(self):
        old, new = "/org.openoffice.Office.Common/Save/Document", "/org.openoffice.Office.Recovery/AutoSave"
        settings = {
            (old, "AutoSave"): True, (old, "AutoSaveTimeIntervall"): 1,
            (new, "Enabled"): True, (new, "TimeIntervall"): 1, (new, "UserAutoSaveEnabled"): True,
        }
        for (path, name), value in settings.items():
            if sys.modules["byline_office.office"].configuration(path).hasByName(name):
                self.configure(path, name, value)

    def write_recovery_files(self):
        url = uno.createUnoStruct("com.sun.star.util.URL")
        url.Protocol, url.Path = "vnd.sun.star.autorecovery:", "/doSessionSave"
        service("frame.AutoRecovery").dispatch(url, ())
        # Unlike the save in a crash handler, this one leaves the marker, as the timer's does.
        self.configure("/org.openoffice.Office.Recovery/RecoveryInfo", "SessionData", False)
        service("configuration.ConfigurationProvider").flush()


g_ImplementationHelper = unohelper.ImplementationHelper()
g_ImplementationHelper.addImplementation(Probe, "org.byline.probe.Start", ("com.sun.star.task.Job",))
