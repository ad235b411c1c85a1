"""Drives a private Writer without a window, and reports what it reads in a document."""

import contextlib
import itertools
import os
import secrets
import signal
import subprocess
import time

import uno

START_SECONDS = 180
CHARACTER_PROPERTIES = (
    "CharColor", "CharHeight", "CharPosture", "CharStyleName", "CharWeight", "HyperLinkURL")
PARAGRAPH_PROPERTIES = ("BreakType", "ListLabelString", "NumberingLevel", "ParaAdjust", "ParaStyleName")


def properties(**values):
    return tuple(
        uno.createUnoStruct("com.sun.star.beans.PropertyValue", Name=name, Value=value)
        for name, value in values.items())


def elements(container):
    enumeration = container.createEnumeration()
    while enumeration.hasMoreElements():
        yield enumeration.nextElement()


class Writer:
    """A LibreOffice with its own profile in a scratch directory."""

    def __init__(self, scratch):
        self.scratch = scratch

    def __enter__(self):
        address = f"pipe,name=byline-test-{secrets.token_hex(8)};urp;"
        self.process = subprocess.Popen(
            [
                "soffice", "--headless", "--norestore", "--nologo", f"--accept={address}",
                f"-env:UserInstallation={(self.scratch / 'profile').as_uri()}",
            ],
            env={"PATH": "/usr/bin:/bin", "HOME": self.scratch, "TMPDIR": self.scratch, "LANG": "C.UTF-8"},
            start_new_session=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        with contextlib.ExitStack() as cleanup:
            cleanup.push(self)
            self.services = self.connect(address)
            self.desktop = self.services.createInstance("com.sun.star.frame.Desktop")
            self.dispatcher = self.services.createInstance("com.sun.star.frame.DispatchHelper")
            cleanup.pop_all()
        return self

    def __exit__(self, *_):
        with contextlib.suppress(Exception):
            self.desktop.terminate()
            self.process.wait(10)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()

    def connect(self, address):
        local = uno.getComponentContext().ServiceManager
        resolver = local.createInstance("com.sun.star.bridge.UnoUrlResolver")
        deadline = time.monotonic() + START_SECONDS
        while time.monotonic() < deadline:
            with contextlib.suppress(uno.getClass("com.sun.star.connection.NoConnectException")):
                return resolver.resolve(f"uno:{address}StarOffice.ServiceManager")
            time.sleep(0.1)
        raise TimeoutError("LibreOffice did not start")

    @contextlib.contextmanager
    def document(self, source=None, target=None):
        """Opens a file or a new document, and afterwards saves it as `target`, if there is one."""
        url = source.as_uri() if source else "private:factory/swriter"
        options = properties(Hidden=True, FilterName="writer8") if source else properties(Hidden=True)
        document = self.desktop.loadComponentFromURL(url, "_blank", 0, options)
        assert document, f"Writer cannot open {source}"
        try:
            yield document
            if target:
                document.storeAsURL(target.as_uri(), properties(FilterName="writer8"))
        finally:
            document.close(True)

    def command(self, document, selection, name, **arguments):
        """Selects a range and runs a command, as an editor would."""
        controller = document.CurrentController
        controller.select(selection)
        self.dispatcher.executeDispatch(controller.Frame, f".uno:{name}", "", 0, properties(**arguments))

    def read(self, path):
        """Returns the words, structure and formatting that Writer finds in a file."""
        with self.document(path) as document:
            page = document.StyleFamilies.getByName("PageStyles").getByName("Standard")
            return [*read_text(document.Text), page.HeaderText.String, document.DocumentProperties.Title]


def read_text(text):
    return [
        read_table(block) if block.supportsService("com.sun.star.text.TextTable") else read_paragraph(block)
        for block in elements(text)
    ]


def read_table(table):
    return [(name, read_text(table.getCellByName(name))) for name in table.CellNames]


def read_paragraph(paragraph):
    content = []
    for form, group in itertools.groupby(map(read_portion, elements(paragraph)), lambda portion: portion[0]):
        content.append((form, "".join(text for _, text in group)))
    return str(paragraph.getPropertyValues(PARAGRAPH_PROPERTIES)), [run for run in content if run[1]]


def read_frames(anchor):
    frames, found = anchor.createContentEnumeration("com.sun.star.text.TextContent"), ""
    while frames.hasMoreElements():
        frame = frames.nextElement()
        is_text = frame.supportsService("com.sun.star.text.TextFrame")
        found += str(read_text(frame) if is_text else (frame.Graphic.SizePixel.Width, frame.Width))
    return found


def read_portion(portion):
    kind = portion.TextPortionType
    if kind == "Text":
        return str(portion.getPropertyValues(CHARACTER_PROPERTIES)), portion.String
    if kind == "Footnote":
        return kind, f"{portion.String} {read_text(portion.Footnote)}"
    if kind == "Annotation":
        return kind, f"{portion.TextField.Author} {portion.TextField.Content}"
    if kind == "Redline":
        return kind, f"{portion.RedlineType} {portion.IsStart}"
    if kind == "Frame":
        return kind, read_frames(portion)
    if kind == "Bookmark":
        return kind, portion.Bookmark.Name
    return kind, "" if kind == "SoftPageBreak" else f"<{portion.String}>"
