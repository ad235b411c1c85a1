"""Opens and stores the private copies. All of this must run on LibreOffice's main thread."""

import contextlib
from collections.abc import Iterator
from pathlib import Path

from byline_comparison.failure import Failure
from byline_comparison.languages import t
from byline_comparison.office.connection import Office, UnoError, UnoObject, constant, failure_of, properties
from byline_comparison.office.content import Content
from byline_comparison.office.copies import FLAT, Copy, Format

History = list[dict[str, object]]

PROPERTIES = (
    "Author", "CreationDate", "ModifiedBy", "ModificationDate", "PrintedBy", "PrintDate", "EditingCycles",
    "EditingDuration", "TemplateName", "TemplateURL", "TemplateDate")
FIELD_VALUES = ("DateTimeValue", "Content", "CurrentPresentation")
WINDOW_AREA = (40, 40, 1100, 700)


def load(office: Office, copy: Copy, **options: object) -> UnoObject:
    """The document runs no macros and updates no links."""
    arguments = properties(
        PickListEntry=False, FilterName=copy.format.filter, FilterOptions=copy.format.options,
        MacroExecutionMode=constant("document.MacroExecMode.NEVER_EXECUTE"),
        UpdateDocMode=constant("document.UpdateDocMode.NO_UPDATE"), **options)
    with contextlib.suppress(UnoError):
        if document := office.desktop.loadComponentFromURL(copy.path.as_uri(), "_blank", 0, arguments):
            return document
    raise Failure(
        t("LibreOffice cannot open {label}", {"label": copy.label}),
        t("check that {package} is installed, and that the file is not damaged",
          {"package": f"libreoffice-{copy.format.program.lower()}"}))


@contextlib.contextmanager
def hidden(office: Office, copy: Copy) -> Iterator[UnoObject]:
    document = load(office, copy, Hidden=True)
    try:
        # With GTK and a new profile it has one pixel, which LibreOffice would give to the next window.
        window = document.CurrentController.Frame.ContainerWindow
        if window.PosSize.Width <= 1:
            window.setPosSize(*WINDOW_AREA, constant("awt.PosSize.POSSIZE"))
        yield document
    except UnoError as error:
        raise failure_of(error) from None
    finally:
        document.close(True)


def fixed_fields(document: UnoObject) -> list[UnoObject]:
    return [one for one in getattr(document, "TextFields", ()) if getattr(one, "IsFixed", False)]


def history_of(document: UnoObject) -> History:
    """The values that LibreOffice would reset in a template: properties, and fields such as a fixed date."""
    fields = [
        {name: getattr(field, name) for name in FIELD_VALUES if hasattr(field, name)}
        for field in fixed_fields(document)
    ]
    about = document.DocumentProperties
    return [{name: getattr(about, name) for name in PROPERTIES}, *fields]


def open_untitled(office: Office, copy: Copy, history: History) -> UnoObject:
    document = load(office, copy, AsTemplate=True)
    for target, values in zip([document.DocumentProperties, *fixed_fields(document)], history, strict=True):
        for name, value in values.items():
            setattr(target, name, value)
    return document


def store(document: UnoObject, path: Path, kind: Format) -> Path:
    """`path` must be beside the copies, or relative links would change."""
    document.storeToURL(path.as_uri(), properties(FilterName=kind.filter, FilterOptions=kind.options))
    return path


def content_of(document: UnoObject, copy: Copy) -> Content:
    # The flat format omits a cell's comment until its shape has been made.
    for sheet in getattr(document, "Sheets", ()):
        for comment in sheet.Annotations:
            comment.getAnnotationShape()
    return Content(store(document, copy.path.with_name("flat"), FLAT[copy.format.program]))
