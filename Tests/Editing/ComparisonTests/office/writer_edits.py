"""Seeded articles, and random edits that Writer makes to them."""

import functools
import random
import struct
import zlib
from typing import NamedTuple

import uno
from headless_writer import elements, properties

WORDS = (
    "the the the and and that with from was council budget harbour mayor voted against bridge school "
    "river winter report residents said market closed opened workers café naïve station plans million"
)
AT_CHARACTER = uno.Enum("com.sun.star.text.TextContentAnchorType", "AT_CHARACTER")
AS_CHARACTER = uno.Enum("com.sun.star.text.TextContentAnchorType", "AS_CHARACTER")


class Spot(NamedTuple):
    """A sentence of the base, by which an edit finds its place."""

    sentence: str
    kind: str
    paragraph: int
    index: int
    attachment: str


class Edit(NamedTuple):
    action: str
    spot: Spot
    seed: int


def sentence(generator):
    """Each sentence differs in its first word, and shares the others with many."""
    name = "".join(generator.choice("bdfgklmnprst") + generator.choice("aeiou") for _ in range(4))
    return " ".join([name.title(), *generator.choices(WORDS.split(), k=generator.randint(4, 11))]) + "."


def picture(width):
    def chunk(data):
        return struct.pack(">I", len(data) - 4) + data + struct.pack(">I", zlib.crc32(data))

    header = b"IHDR" + struct.pack(">IIBBBBB", width, 1, 8, 0, 0, 0, 0)
    pixels = b"IDAT" + zlib.compress(bytes(width + 1))
    return b"\x89PNG\r\n\x1a\n" + b"".join(map(chunk, (header, pixels, b"IEND")))


class Editor:
    """Makes one edit at a sentence. Each action is a method."""

    def __init__(self, writer, document, edit):
        self.writer, self.document, self.generator = writer, document, random.Random(edit.seed)
        self.spot = edit.spot

    @functools.cached_property
    def found(self):
        search = self.document.createSearchDescriptor()
        search.SearchString = self.spot.sentence
        return self.document.findFirst(search)

    @functools.cached_property
    def text(self):
        return self.found.Text

    def cursor(self, place):
        return self.text.createTextCursorByRange(place)

    def word(self):
        words = self.spot.sentence[:-1].split()
        index = self.generator.randrange(1, len(words))
        cursor = self.cursor(self.found.Start)
        cursor.goRight(len(" ".join(words[:index])) + 1, False)
        cursor.goRight(len(words[index]), True)
        return cursor

    def paragraph_end(self):
        cursor = self.cursor(self.found.End)
        cursor.gotoEndOfParagraph(False)
        return cursor

    def run(self, place, name, **arguments):
        self.writer.command(self.document, place, name, **arguments)

    def type(self, place, text):
        self.run(place, "InsertText", Text=text)

    def create(self, service):
        return self.document.createInstance(f"com.sun.star.text.{service}")

    def attached(self, collection):
        return next(item for item in collection if self.spot.sentence.split()[0] in item.String)

    def row(self):
        return int(self.found.Cell.CellName[1:]) - 1

    def add_sentence(self):
        self.type(self.found.Start, f"{sentence(self.generator)} ")

    def add_paragraph(self):
        self.run(self.paragraph_end(), "InsertPara")
        self.type(self.document.CurrentController.ViewCursor.End, sentence(self.generator))

    def add_blank_line(self):
        self.run(self.paragraph_end(), "InsertPara")

    def add_list(self):
        self.add_paragraph()
        view = self.document.CurrentController.ViewCursor
        self.run(view.End, self.generator.choice(("DefaultBullet", "DefaultNumbering")))
        self.run(view.End, "InsertPara")
        self.type(view.End, sentence(self.generator))

    def add_table(self):
        self.add_blank_line()
        table = self.create("TextTable")
        table.initialize(2, 2)
        self.text.insertTextContent(self.document.CurrentController.ViewCursor.End, table, False)
        for name in ("A1", "B2"):
            table.getCellByName(name).String = sentence(self.generator)

    def add_row(self):
        self.found.TextTable.Rows.insertByIndex(self.row() + 1, 1)
        self.found.TextTable.getCellByPosition(0, self.row() + 1).String = sentence(self.generator)

    def add_column(self):
        self.found.TextTable.Columns.insertByIndex(1, 1)

    def replace_word(self):
        self.type(self.word(), f"word{self.generator.randrange(10**6)}")

    def add_spaces(self):
        self.type(self.word().End, self.generator.choice(("  <&>  ", "\tand", " \u00a0x")))

    def track_change(self):
        word = self.word()
        self.document.RecordChanges = True
        self.type(word, f"tracked{self.generator.randrange(10**6)}")
        self.document.RecordChanges = False

    def add_footnote(self):
        note = self.create(self.generator.choice(("Footnote", "Footnote", "Endnote")))
        self.text.insertTextContent(self.word().End, note, False)
        note.String = sentence(self.generator)

    def refer_to_footnote(self):
        field = self.create("textfield.GetReference")
        note = next(note for note in self.document.Footnotes if note.String.startswith("Source"))
        field.ReferenceFieldSource, field.ReferenceFieldPart, field.SequenceNumber = 3, 2, note.ReferenceId
        self.text.insertTextContent(self.word().End, field, False)

    def add_comment(self):
        comment = self.create("textfield.Annotation")
        comment.Author, comment.Content = "Ada", sentence(self.generator)
        self.text.insertTextContent(self.word(), comment, self.generator.random() < 0.7)

    def add_picture(self):
        path = self.writer.scratch / "picture.png"
        path.write_bytes(picture(self.generator.randint(1, 999)))
        provider = self.writer.services.createInstance("com.sun.star.graphic.GraphicProvider")
        frame = self.create("TextGraphicObject")
        frame.Graphic, frame.AnchorType = provider.queryGraphic(properties(URL=path.as_uri())), AS_CHARACTER
        self.text.insertTextContent(self.word().End, frame, False)

    def add_caption(self):
        frame, number = self.create("TextFrame"), self.create("textfield.SetExpression")
        frame.AnchorType = AT_CHARACTER
        self.text.insertTextContent(self.word().End, frame, False)
        frame.String = f"{sentence(self.generator)} Figure "
        masters = self.document.TextFieldMasters
        number.attachTextFieldMaster(masters.getByName("com.sun.star.text.fieldmaster.SetExpression.Figure"))
        number.Content, number.NumberingType = "Figure+1", 4
        number.SubType = uno.getConstantByName("com.sun.star.text.SetVariableType.SEQUENCE")
        frame.insertTextContent(frame.End, number, False)

    def add_bookmark(self):
        bookmark = self.create("Bookmark")
        bookmark.Name = f"mark{self.generator.randrange(10**6)}"
        self.text.insertTextContent(self.word(), bookmark, True)

    def move_paragraph(self):
        self.run(self.found.Start, "MoveDown")

    def edit_footnote(self):
        self.attached(self.document.Footnotes).End.String = f" {sentence(self.generator)}"

    def edit_comment(self):
        for field in elements(self.document.TextFields):
            if self.spot.sentence.split()[0] in getattr(field, "Content", ""):
                field.Content += f" {sentence(self.generator)}"

    def edit_header(self):
        page = self.document.StyleFamilies.getByName("PageStyles").getByName("Standard")
        page.HeaderText.String = sentence(self.generator)

    def edit_title(self):
        self.document.DocumentProperties.Title = sentence(self.generator)

    def format_word(self):
        name, value = self.generator.choice((
            ("CharWeight", 150), ("CharHeight", 17), ("CharColor", self.generator.randrange(1 << 24)),
            ("CharStyleName", "Emphasis"), ("HyperLinkURL", "https://example.org/?a=1&b=2")))
        self.word().setPropertyValue(name, value)

    def format_paragraph(self):
        name, value = self.generator.choice((
            ("ParaAdjust", 3), ("ParaStyleName", "Heading 3"), ("ParaStyleName", "Quotations")))
        self.found.setPropertyValue(name, value)

    def indent_item(self):
        self.found.NumberingLevel = 1

    def split_paragraph(self):
        self.run(self.word().Start, "InsertPara")

    def delete_sentence(self):
        cursor = self.cursor(self.found.Start)
        cursor.goLeft(1, False)
        cursor.gotoRange(self.found.End, True)
        cursor.String = ""

    def delete_paragraph(self):
        next(elements(self.cursor(self.found))).dispose()

    def delete_row(self):
        self.found.TextTable.Rows.removeByIndex(self.row(), 1)


# What each action changes, and the kinds of paragraph that it applies to. Edits are made in this order,
# so that new text inherits the same formatting whether or not the other side's edits are made too.
ACTIONS = {
    "add_sentence": ("sentence", "text item cell"), "add_paragraph": ("gap", "text item cell"),
    "add_blank_line": ("gap", "text"), "add_list": ("gap", "text"), "add_table": ("gap", "text"),
    "add_row": ("row gap", "cell"), "add_column": ("table", "cell"),
    **dict.fromkeys(
        (
            "replace_word", "add_spaces", "track_change", "add_footnote", "refer_to_footnote", "add_comment",
            "add_picture", "add_caption", "add_bookmark", "format_word",
        ),
        ("sentence", "heading text item cell")),
    "edit_footnote": ("sentence", "footnote"), "edit_comment": ("sentence", "comment"),
    "edit_header": ("header", "heading"), "edit_title": ("title", "heading"),
    "format_paragraph": ("paragraph", "text cell"), "indent_item": ("paragraph", "item"),
    "move_paragraph": ("two paragraphs", "opening paragraph"),
    "split_paragraph": ("paragraph", "text item"), "delete_sentence": ("sentence", "later sentence"),
    "delete_paragraph": ("paragraph", "text item"), "delete_row": ("row", "cell"),
}
COLUMNS = 3


def apply(writer, document, edits):
    for edit in sorted(edits, key=lambda edit: (list(ACTIONS).index(edit.action), edit.seed)):
        getattr(Editor(writer, document, edit), edit.action)()
    document.TextFields.refresh()


def applies(action, spot):
    kinds = ACTIONS[action][1]
    if kinds == "later sentence":
        return spot.index > 0 and not spot.attachment
    if kinds == "opening paragraph":
        return spot.paragraph in (1, 2)
    return spot.kind in kinds.split() or spot.attachment == kinds


def reach(edit, spots):
    """Returns what an edit changes. Edits are separate if they reach nothing in common."""
    scope, spot = ACTIONS[edit.action][0], edit.spot
    cells = [cell for cell in spots if cell.kind == "cell"]
    row = cells.index(spot) // COLUMNS if spot in cells else None
    return {
        "sentence": {spot}, "gap": {spot.paragraph}, "row gap": {("row", row)},
        "paragraph": {other for other in spots if other.paragraph == spot.paragraph},
        "two paragraphs": {
            *(other for other in spots if other.paragraph - spot.paragraph in (0, 1)),
            *range(spot.paragraph - 1, spot.paragraph + 2),
        },
        "row": {
            part for index, cell in enumerate(cells) if index // COLUMNS == row
            for part in (cell, cell.paragraph)
        },
        "table": {*cells, *(cell.paragraph for cell in cells), *(("row", row) for row in range(len(cells)))},
    }.get(scope, {scope})


def separate_edits(generator, spots):
    """Returns one to three edits for each side. Every other edit lies close to an earlier one."""
    sides, reached, last = ([], []), set(), 0
    for side in [*sides, *generator.choices(sides, k=generator.randint(0, 4))]:
        while len(side) < 3:
            action = generator.choice([*ACTIONS, *["replace_word"] * 4])
            near = spots[max(0, last - 3):last + 4] if reached and generator.random() < 0.7 else spots
            if choices := [spot for spot in near if applies(action, spot)]:
                edit = Edit(action, generator.choice(choices), generator.randrange(1 << 32))
                if not reach(edit, spots) & reached:
                    side.append(edit)
                    reached, last = reached | reach(edit, spots), spots.index(edit.spot)
                    break
    return sides


def scattered_edits(generator, spots):
    """Returns three edits for each side, in six paragraphs anywhere in the article."""
    edits = []
    while len(edits) < 6:
        action = generator.choice([*ACTIONS, *["replace_word"] * 4])
        edit = Edit(action, generator.choice(spots), generator.randrange(1 << 32))
        if applies(action, edit.spot) and not any(
            edit.spot.paragraph == one.spot.paragraph or reach(edit, spots) & reach(one, spots)
            for one in edits
        ):
            edits.append(edit)
    return edits[:3], edits[3:]


OVERLAPS = (
    ("replace_word", "replace_word"), ("replace_word", "format_word"), ("add_footnote", "add_comment"),
    ("replace_word", "delete_sentence"), ("format_word", "delete_paragraph"), ("replace_word", "delete_row"),
    ("add_sentence", "add_sentence"), ("add_paragraph", "add_paragraph"), ("add_list", "add_table"),
    ("add_row", "add_row"), ("add_row", "add_column"), ("edit_footnote", "edit_footnote"),
    ("edit_comment", "delete_paragraph"), ("edit_header", "edit_header"), ("track_change", "replace_word"),
    ("add_sentence", "delete_paragraph"), ("split_paragraph", "delete_paragraph"),
)


def overlapping_edits(generator, spots):
    actions = generator.sample(generator.choice(OVERLAPS), 2)
    spot = generator.choice([spot for spot in spots if all(applies(action, spot) for action in actions)])
    return [[Edit(action, spot, generator.randrange(1 << 32))] for action in actions]


def write_article(writer, document, generator, paragraphs):
    """Fills a new document, and returns its sentences in order."""
    text, spots = document.Text, []
    kinds = ["heading", *["text"] * 3, *["item"] * 4, "text", "blank", "text", *["cell"] * 3 * COLUMNS]
    kinds += ["heading", *["text"] * paragraphs, "blank"]
    for number, kind in enumerate(kinds):
        count = {"text": generator.randint(2, 4), "blank": 0}.get(kind, 1)
        sentences = [sentence(generator) for _ in range(count)]
        for index, words in enumerate(sentences):
            attachment = ("footnote", "comment", "", "")[number % 4] if kind == "text" and index == 1 else ""
            spots.append(Spot(words, kind, number, index, attachment))
        if kind == "cell":
            write_cell(document, number - kinds.index("cell"), sentences[0])
        else:
            text.End.ParaStyleName = "Heading 1" if kind == "heading" else "Text body"
            text.insertString(text.End, " ".join(sentences), False)
            text.insertControlCharacter(text.End, 0, False)
    for spot in spots:
        decorate(Editor(writer, document, Edit("", spot, generator.randrange(1 << 32))))
    page = document.StyleFamilies.getByName("PageStyles").getByName("Standard")
    page.HeaderIsOn = page.FooterIsOn = True
    page.HeaderText.String = "Harbour Post"
    page_number = document.createInstance("com.sun.star.text.textfield.PageNumber")
    page_number.NumberingType = 4
    page.FooterText.insertTextContent(page.FooterText.End, page_number, False)
    return spots


def write_cell(document, index, words):
    if index == 0:
        table = document.createInstance("com.sun.star.text.TextTable")
        table.initialize(3, COLUMNS)
        document.Text.insertTextContent(document.Text.End, table, False)
    document.TextTables.getByIndex(0).getCellByPosition(index % COLUMNS, index // COLUMNS).String = words


def decorate(editor):
    spot, name = editor.spot, editor.spot.sentence.split()[0]
    if spot.kind == "item":
        editor.run(editor.found.Start, "DefaultNumbering")
    elif spot.attachment == "footnote":
        note = editor.create("Footnote")
        editor.text.insertTextContent(editor.found.End, note, False)
        note.String = f"Source: {name}."
    elif spot.attachment == "comment":
        comment = editor.create("textfield.Annotation")
        comment.Author, comment.Content = "Grace", f"Check {name}."
        editor.text.insertTextContent(editor.found, comment, True)
    elif editor.generator.random() < 0.2:
        editor.word().CharPosture = uno.Enum("com.sun.star.awt.FontSlant", "ITALIC")
