"""Marks the differences with Compare Document, and finds out what the marks leave out."""

import time

from byline_comparison.failure import USE_DIFF, Failure
from byline_comparison.formats.texts import first_escaped_line
from byline_comparison.languages import t
from byline_comparison.office.connection import Office, UnoObject, constant, struct
from byline_comparison.office.content import BODY, TABLES, Content
from byline_comparison.office.copies import NATIVE, TEXT, Copy, like_original
from byline_comparison.office.documents import content_of, hidden, history_of, open_untitled, store

# If the first difference is a paragraph that only the other text has, Writer moves it to the end. To prevent
# that, the file's text is compared with both of these paragraphs before it, and the other with the second.
PREAMBLE = ("\ue000" * 20, "\ue001" * 20)


def now() -> UnoObject:
    names = ("Year", "Month", "Day", "Hours", "Minutes")
    return struct("util.DateTime", **dict(zip(names, time.localtime(), strict=False)))


def first_paragraph(document: UnoObject) -> UnoObject:
    """None if the text begins with a table or a section."""
    first = document.Text.createEnumeration().nextElement()
    return None if hasattr(first, "CellNames") or first.TextSection else first


def add_preamble(document: UnoObject, lines: tuple[str, ...]) -> None:
    text = document.Text
    for line in reversed(lines):
        # The break comes first, or the new paragraph would take the anchors of frames.
        text.insertControlCharacter(text.Start, constant("text.ControlCharacter.PARAGRAPH_BREAK"), False)
        first_paragraph(document).String = line


def remove_preamble(document: UnoObject) -> None:
    for line in PREAMBLE:
        if first_paragraph(document).String != line:
            raise Failure(t("Writer could not compare the beginnings of the versions"), command=USE_DIFF)
        # A paragraph's `dispose` would also delete the footnotes of the next one.
        first_paragraph(document).String = ""
        cursor = document.Text.createTextCursorByRange(document.Text.Start)
        cursor.goRight(1, True)
        cursor.String = ""


class Comparison:
    """An untitled copy of the file, with marks. Its methods must run on LibreOffice's main thread."""

    def __init__(self, office: Office, file: Copy, other: Copy) -> None:
        self.office, self.file, self.other = office, file, other
        self.is_writer = file.format.program == "Writer"
        # Compare Document reads the other text from this file.
        self.converted, self.native = file.path.with_name("converted"), NATIVE[file.format.program]
        self.has_preamble = False
        # LibreOffice gives insertions and deletions the same author.
        self.author = t("Accept: {file}. Reject: {other}", {"file": file.label, "other": other.label})
        self.warnings: list[str] = []
        # Why the window's text must not replace the article.
        self.obstacles: list[str] = []
        # Only a hidden load reports damage without a dialog, so that comes first.
        with hidden(office, file) as ours:
            history, can_have_preamble = history_of(ours), self.is_writer and bool(first_paragraph(ours))
            own, own_accepted = self.inspect(ours, file)
        with hidden(office, other) as theirs:
            foreign, foreign_accepted = self.inspect(theirs, other)
            store(theirs, self.converted, self.native)
            if self.is_writer:
                self.check_rejecting(foreign_accepted, theirs, can_have_preamble)
                self.check_accepting(own_accepted)
            else:
                self.warn_of_unmarked([name for name in own.differing_parts(foreign) if name != TABLES])
        self.document = open_untitled(office, file, history)
        self.was_recording = self.document.RecordChanges
        self.mark(self.document, opens_list=True)
        marked = content_of(self.document, file)
        self.cell_marks = set() if self.is_writer else marked.pending_ids()
        self.check_tracked_changes(own, foreign, marked)

    def inspect(self, document: UnoObject, copy: Copy) -> tuple[Content, Content]:
        """Returns the content before and after accepting its tracked changes, as a comparison does."""
        if copy.format.is_variant:
            self.obstacles.append(t(
                "This window cannot replace the article, because "
                "{label} is a template or has macros.", {"label": copy.label}))
        elif copy.is_plain and (line := first_escaped_line(copy.original)):
            self.warnings.append(t(
                "Line {line} of {label} is the first with bytes that are not UTF-8. They are shown as codes "
                "such as {code}. Save the file as UTF-8, and compare again.",
                {"line": line, "label": copy.label, "code": r"\xe4"}))
            self.obstacles.append(t(
                "This window cannot replace the article, because "
                "{label} is not UTF-8.", {"label": copy.label}))
        elif copy.is_plain:
            exported = store(document, copy.path.with_name("plain"), TEXT).read_bytes()
            if like_original(exported, copy.original) != copy.original:
                self.obstacles.append(t(
                    "This window cannot replace the article, because "
                    "{label} has characters or lines that Writer would change.", {"label": copy.label}))
        content = content_of(document, copy)
        if not (self.is_writer and content.changes):
            return content, content
        self.decide_all(document, "Accept")
        return content, content_of(document, copy)

    def decide_all(self, document: UnoObject, verb: str) -> None:
        document.RecordChanges = False
        self.office.dispatch(document, f"{verb}AllTrackedChanges")

    def mark(self, document: UnoObject, opens_list: bool) -> None:
        was_recording, document.RecordChanges = document.RecordChanges, False
        if self.has_preamble:
            add_preamble(document, PREAMBLE)
        # An unmodified document's marks take their author and time from its properties.
        about = document.DocumentProperties
        before = about.Author, about.ModifiedBy, about.CreationDate, about.ModificationDate
        about.Author = about.ModifiedBy = self.author
        about.CreationDate = about.ModificationDate = now()
        document.setModified(False)
        self.office.dispatch(
            document, "CompareDocuments", URL=self.converted.as_uri(), FilterName=self.native.filter,
            NoAcceptDialog=not opens_list)
        about.Author, about.ModifiedBy, about.CreationDate, about.ModificationDate = before
        if self.has_preamble:
            remove_preamble(document)
        if self.is_writer:
            document.RecordChanges = was_recording
        else:
            # If Manage Changes was left open last time, its list is empty until it is closed and reopened.
            for _ in range(2):
                self.office.dispatch(document, "AcceptChanges")
        document.UndoManager.clear()

    def rehearse(self, verb: str) -> Content:
        """Accepts or rejects all marks in a hidden comparison."""
        with hidden(self.office, self.file) as document:
            self.decide_all(document, "Accept")
            self.mark(document, opens_list=False)
            self.decide_all(document, verb)
            return content_of(document, self.file)

    def check_rejecting(self, wanted: Content, theirs: UnoObject, can_have_preamble: bool) -> None:
        names = self.rehearse("Reject").differing_parts(wanted)
        if BODY in names and can_have_preamble and first_paragraph(theirs):
            self.has_preamble, theirs.RecordChanges = True, False
            add_preamble(theirs, PREAMBLE[1:])
            store(theirs, self.converted, self.native)
            names = self.rehearse("Reject").differing_parts(wanted)
        self.warn_of_unmarked(names)
        if BODY in names:
            self.warnings.append(t(
                "A paragraph of {label} may be missing, or out of place.", {"label": self.other.label}))

    def check_accepting(self, wanted: Content) -> None:
        accepted = self.rehearse("Accept")
        if wanted.words - accepted.words:
            self.obstacles.append(t(
                "This window cannot replace the article, because "
                "the comparison has dropped words of {label}.", {"label": self.file.label}))
        if names := accepted.differing_parts(wanted):
            self.warnings.append(t(
                "Even Accept All changes these in {label}: {parts}.",
                {"label": self.file.label, "parts": ", ".join(names)}))

    def warn_of_unmarked(self, names: list[str]) -> None:
        if names:
            self.warnings.append(t(
                "Differences that are not fully marked: {parts}. "
                "Where there is no mark, this window has {label}.",
                {"parts": ", ".join(names), "label": self.file.label}))

    def check_tracked_changes(self, own: Content, foreign: Content, marked: Content) -> None:
        earlier = own.tracked_changes()
        if not self.is_writer and own.pending_ids():
            self.obstacles.append(t(
                "This window cannot replace the article, because "
                "{label} has tracked changes, which Calc drops in a comparison.", {"label": self.file.label}))
        elif self.is_writer and earlier - marked.tracked_changes():
            self.obstacles.append(t(
                "This window cannot replace the article, because "
                "{label} has tracked changes that the marks have replaced.", {"label": self.file.label}))
        elif self.is_writer and earlier:
            self.warnings.append(t(
                "The earlier tracked changes in {label} can stay undecided. "
                "Accept All and Reject All decide them too.", {"label": self.file.label}))
        if foreign.tracked_changes() - earlier:
            self.warnings.append(t(
                "Tracked changes that only {label} has count as accepted.", {"label": self.other.label}))

    def count_undecided(self, content: Content) -> int:
        if not self.is_writer:
            return len(self.cell_marks & content.pending_ids())
        count = 0
        for change in self.document.Redlines:
            below = {one.Name: one.Value for one in change.RedlineSuccessorData or ()}
            # Plain text has no place for anybody's tracked changes.
            count += self.file.is_plain or self.author in (change.RedlineAuthor, below.get("RedlineAuthor"))
        return count
