"""Checks which differences are named for files that a real Writer makes, edits and saves."""

import contextlib
import functools
import importlib.util
import os
import pathlib
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[4] / "Sources/Editing/Comparison"))

from byline_comparison.diff.remainder import differing_parts
from byline_comparison.diff.words import compare
from byline_comparison.formats.texts import load

FILTERS = {"odt": "writer8", "docx": "MS Word 2007 XML"}
SENTENCES = ("The council will not sell the park.", "The mayor said that the vote is on Monday.")
# Words to replace, or to type after. The first five end their paragraphs.
PLACES = ("for sale", "the park.", "Second item", "Rent", "end.", "council", "said", "vote", "Read", "First")


def properties(**values):
    import uno
    return tuple(uno.createUnoStruct("com.sun.star.beans.PropertyValue", name, 0, value, 0)
                 for name, value in values.items())


@contextlib.contextmanager
def writer(folder):
    """Yields the desktop of a LibreOffice with a profile of its own."""
    import uno
    from com.sun.star.connection import NoConnectException
    pipe = f"pipe,name=byline-{folder.name};urp"
    command = ["soffice", "--headless", "--norestore", f"-env:UserInstallation={folder.as_uri()}/profile"]
    process = subprocess.Popen(
        [*command, f"--accept={pipe}"], env={**os.environ, "PATH": "/usr/bin:/bin"}, start_new_session=True,
        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    try:
        local = uno.getComponentContext()
        resolver = local.ServiceManager.createInstance("com.sun.star.bridge.UnoUrlResolver")
        deadline = time.monotonic() + 120
        while True:
            try:
                context = resolver.resolve(f"uno:{pipe};StarOffice.ComponentContext")
                break
            except NoConnectException:
                if time.monotonic() > deadline:
                    raise
                time.sleep(0.1)
        yield context.ServiceManager.createInstanceWithContext("com.sun.star.frame.Desktop", context)
    finally:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()


def find(document, words):
    search = document.createSearchDescriptor()
    search.SearchString = words
    return document.findFirst(search)


def insert(document, after, service, **values):
    content = document.createInstance(f"com.sun.star.text.{service}")
    for name, value in values.items():
        setattr(content, name, value)
    place = find(document, after)
    place.Text.insertTextContent(place.End, content, False)
    return content


def picture(folder, pixels):
    path = folder / f"{pixels.hex()}.pbm"
    path.write_bytes(pixels)
    return path.as_uri()


def write_article(document):
    lines = ("Park for sale", *SENTENCES, "Read the report today.", "First item", "Second item", "Figures:",
             "Chart:", "Photo:", "Approved:", "Price:", "The end.")
    document.Text.insertString(document.Text.End, "\r".join(lines), False)
    find(document, "Park for sale").ParaStyleName = "Heading 1"
    find(document, "mayor said").CharWeight = 150
    find(document, "report").HyperLinkURL = "https://example.org/a"
    for item in ("First item", "Second item"):
        find(document, item).NumberingStyleName = "Numbering 123"
    insert(document, "Monday.", "Footnote").String = "By telephone."
    insert(document, "today.", "textfield.Annotation", Author="Ada", Content="Check this.")
    insert(document, "Price:", "textfield.DateTime", IsDate=True)
    insert(document, "Figures:", "TextTable").getCellByName("A1").String = "Rent"


def page(document):
    return document.StyleFamilies.getByName("PageStyles").getByName("Standard")


def illustrate(document, folder):
    # Each time that Writer 26.8 saves this DOCX, it would move a floating chart to the next paragraph.
    chart = insert(
        document, "Chart:", "TextEmbeddedObject", CLSID="12dcae26-281f-416f-a234-c3086127382e",
        AnchorType="AS_CHARACTER")
    chart.Model.Diagram = chart.Model.createInstance("com.sun.star.chart.BarDiagram")
    chart.Model.Data.setData(((1.0, 2.0), (3.0, 4.0)))
    insert(document, "Photo:", "TextGraphicObject", GraphicURL=picture(folder, b"P1 2 2 0 1 1 0\n"))
    box = document.createInstance("com.sun.star.text.FormFieldmark")
    document.Text.insertTextContent(find(document, "Approved:").End, box, False)
    box.setFieldType("vnd.oasis.opendocument.field.FORMCHECKBOX")
    page(document).HeaderIsOn = True
    page(document).HeaderText.String = "Local news"


def change_figure(document):
    chart = document.EmbeddedObjects.getByIndex(0).Model
    chart.Data.setData(((1.0, 2.0), (3.0, 40.0)))
    chart.setModified(True)


def tick(document):
    paragraph = find(document, "Approved:").TextParagraph
    box = next(part for part in paragraph if part.TextPortionType == "TextFieldStartEnd").Bookmark
    if "Checkbox_Checked" in box.Parameters:
        box.Parameters.removeByName("Checkbox_Checked")
    box.Parameters.insertByName("Checkbox_Checked", True)


def type_after(document, words, typed):
    place = find(document, words)
    place.Text.insertString(place.End, typed, False)


def type_hidden(document):
    type_after(document, "vote is", " never")
    find(document, "never").CharHidden = True


def track(document):
    document.RecordChanges = True
    type_after(document, "vote is", " never")
    document.RecordChanges = False


def type_at_random(document, generator):
    for words in generator.sample(PLACES, 5):
        typed = " ".join(generator.choices(("the", "The", "park", "item", "is", "new"), k=3))
        if generator.random() < 0.3:
            find(document, words).String = typed
        else:
            breaks = ("", "\r", "\r\r") if words in PLACES[:5] else ("",)
            type_after(document, words, f"{generator.choice(breaks)} {typed}")


@unittest.skipUnless(
    shutil.which("lowriter") and importlib.util.find_spec("uno"),
    "needs LibreOffice Writer and python3-uno, which scripts/test installs")
class WriterTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        stack = contextlib.ExitStack()
        cls.addClassCleanup(stack.close)
        scratch = stack.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))
        cls.folder = pathlib.Path(scratch)
        cls.desktop = stack.enter_context(writer(cls.folder))
        document = cls.open("private:factory/swriter")
        write_article(document)
        for extension in FILTERS:
            cls.save(document, f"simple.{extension}")
        illustrate(document, cls.folder)
        for extension in FILTERS:
            cls.save(document, f"new.{extension}")
        document.close(True)
        # Writer really changes a chart the first time that it reads it from DOCX.
        for extension in FILTERS:
            cls.edit(f"new.{extension}", f"article.{extension}", lambda _: None)

    @classmethod
    def open(cls, url):
        return cls.desktop.loadComponentFromURL(url, "_blank", 0, properties(Hidden=True))

    @classmethod
    def save(cls, document, name):
        document.storeToURL((cls.folder / name).as_uri(), properties(FilterName=FILTERS[name.split(".")[1]]))

    @classmethod
    def edit(cls, source, target, change):
        document = cls.open((cls.folder / source).as_uri())
        change(document)
        cls.save(document, target)
        document.close(True)

    def report(self, source, change):
        """Returns the names of other differences, and whether words differ."""
        target = f"edited.{source.split('.')[1]}"
        self.edit(source, target, change)
        old, new = self.folder / source, self.folder / target
        return differing_parts(old, new), any(compare(load(old, "old"), load(new, "new")))

    def assert_named(self, change, *names, source="simple", changes_words=False):
        for extension in FILTERS:
            with self.subTest(extension, names=names):
                self.assertEqual(self.report(f"{source}.{extension}", change), (list(names), changes_words))

    def test_saving_again_changes_nothing(self):
        for source in ("simple.odt", "simple.docx", "new.odt", "article.odt", "article.docx"):
            with self.subTest(source):
                self.assertEqual(self.report(source, lambda _: None), ([], False))

    def test_typing_gives_no_warning(self):
        for seed in range(3):
            change = functools.partial(type_at_random, generator=random.Random(seed))
            with self.subTest(seed=seed):
                self.assert_named(change, changes_words=True)

    def test_a_figure_in_a_chart(self):
        self.assert_named(change_figure, "a chart or other embedded object", source="article")

    def test_a_ticked_box(self):
        self.assert_named(tick, "a form field", source="article")

    def test_hidden_words(self):
        self.assert_named(lambda document: setattr(find(document, "not"), "CharHidden", True), "hidden text")
        self.assert_named(type_hidden, "hidden text", changes_words=True)

    def test_tracked_changes(self):
        self.assert_named(track, "tracked changes", changes_words=True)

    def test_a_field(self):
        def fix_date(document):
            field = next(field for field in document.TextFields if hasattr(field, "IsDate"))
            field.IsFixed = True

        self.assert_named(fix_date, "a field")

    def test_a_picture(self):
        other = picture(self.folder, b"P1 2 2 1 1 1 0\n")
        self.assert_named(
            lambda document: setattr(document.GraphicObjects[0], "GraphicURL", other), "a picture",
            source="article")

    def test_a_link(self):
        self.assert_named(
            lambda document: setattr(find(document, "report"), "HyperLinkURL", "https://example.org/b"),
            "a link's target")

    def test_formatting_is_named_beside_changed_words(self):
        def change(document):
            find(document, "not").CharStrikeout = 1
            type_after(document, "will", " surely")

        self.assert_named(change, "formatting", changes_words=True)

    def test_page_layout(self):
        self.assert_named(
            lambda document: setattr(page(document), "BottomMargin", 4000), "page layout or styles")


if __name__ == "__main__":
    unittest.main()
