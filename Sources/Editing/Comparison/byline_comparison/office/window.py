"""The window of a comparison, with its bars and the button Use this text."""

import contextlib
import enum
import queue
import threading
from collections.abc import Callable
from pathlib import Path

from byline_comparison.failure import Failure
from byline_comparison.languages import t, tn
from byline_comparison.office.connection import (
    Button,
    CloseListener,
    NewDocumentListener,
    UnoError,
    constant,
    struct,
)
from byline_comparison.office.content import Content
from byline_comparison.office.copies import like_original
from byline_comparison.office.documents import content_of, hidden, store
from byline_comparison.office.marks import Comparison
from byline_comparison.office.resolver import Message, Resolver

BUTTON = t("Use this text")
DECIDE = t('Decide each mark. Then "Use this text" replaces the article.')
SAVE_AS = t("To keep this text, use Save As.")
MAIN_BAR, ANSWER_BAR = "byline-compare", "byline-answer"
# How often to check that LibreOffice has not crashed.
CHECK_SECONDS = 1
OPENING_SECONDS = 10
MAX_NAMED_WORDS = 5


class Event(enum.Enum):
    PRESSED = enum.auto()
    CLOSED = enum.auto()


class Window:
    def __init__(self, comparison: Comparison, title: str) -> None:
        self.comparison, self.title = comparison, title
        self.office, self.document = comparison.office, comparison.document
        self.events: queue.SimpleQueue[Event | Message] = queue.SimpleQueue()
        self.button = Button(lambda: self.events.put(Event.PRESSED))
        self.is_open = True
        # What the window had when its text went to the resolver, until the answer comes.
        self.sent: Content | None = None
        file, other = comparison.file, comparison.other
        self.document.Title = t(
            "{title}: {file} against {other}", {"title": title, "file": file.label, "other": other.label})
        self.explanation = [
            t("Accept keeps {label}.", {"label": file.label}),
            t("Reject keeps {label}.", {"label": other.label})]
        self.opening = NewDocumentListener()
        self.document.addDocumentEventListener(self.opening)

    def finish_opening(self) -> None:
        """Removes "Macros disabled", which 25.2 shows even for a document without macros."""
        def finish() -> None:
            self.document.removeDocumentEventListener(self.opening)
            self.remove_bar("macro")

        self.opening.is_ready.wait(OPENING_SECONDS)
        self.office.on_main_thread(finish)

    def show_bar(self, name: str, title: str, text: str, kind: str, has_button: bool = False) -> None:
        self.remove_bar(name)
        buttons = (struct("beans.StringPair", First=BUTTON, Second=self.button.url),) * has_button
        self.document.CurrentController.appendInfobar(
            name, title, text, constant(f"frame.InfobarType.{kind}"), buttons, False)

    def remove_bar(self, name: str) -> None:
        if self.document.CurrentController.hasInfobar(name):
            self.document.CurrentController.removeInfobar(name)

    def explain(self, advice: str, has_button: bool = False) -> None:
        """An editor who came from a notification sees no terminal."""
        lines = [" ".join(self.explanation), *self.comparison.warnings, advice]
        self.show_bar(MAIN_BAR, self.title, "\n".join(lines), "INFO", has_button)

    def offer(self) -> None:
        self.office.services.insert(self.button)
        self.document.addCloseListener(CloseListener(self.did_close))
        self.explain(DECIDE, has_button=True)

    def did_close(self) -> None:
        self.is_open = False
        self.events.put(Event.CLOSED)

    def answer(self, sentence: str) -> None:
        if self.is_open:
            self.show_bar(ANSWER_BAR, t("Not used"), sentence, "WARNING")

    def current_content(self) -> Content:
        if not self.comparison.is_writer:
            # A cell's input is not in the document until it ends.
            self.office.dispatch(self.document, "AcceptFormula")
        return content_of(self.document, self.comparison.file)

    def store_text(self, content: Content) -> Path:
        """Stores the window's text in the article's format, and verifies that it has all its words."""
        file = self.comparison.file
        result = file._replace(path=file.path.with_name("merged"), label=t("the stored text"))
        store(self.document, result.path, file.format)
        with hidden(self.office, result) as document:
            if not self.comparison.is_writer and not self.comparison.was_recording:
                # Calc keeps decided marks until it stops recording.
                document.RecordChanges = False
                result = result._replace(path=store(document, file.path.with_name("cleaned"), file.format))
            kept = content_of(document, file).words
        if missing := list(content.words - kept):
            # A word can seem to be missing only because a footnote's number is attached to it.
            stored = " ".join(kept)
            named = [word for word in missing if word not in stored] or missing
            raise Failure(t(
                "The article's format would drop words: {words}. "
                "Move them into the main text or delete them, and press the button again",
                {"words": ", ".join(named[:MAX_NAMED_WORDS])}))
        if file.is_plain:
            result.path.write_bytes(like_original(result.path.read_bytes(), file.original))
        return result.path

    def send(self, resolver: Resolver) -> None:
        if self.sent or not self.is_open:
            return
        self.remove_bar(ANSWER_BAR)
        try:
            content = self.current_content()
            if count := self.comparison.count_undecided(content):
                self.answer(tn(
                    "{count} mark remains. Accept or reject each in Edit > Track Changes > Manage.",
                    "{count} marks remain. Accept or reject each in Edit > Track Changes > Manage.", count))
                return
            resolver.use(self.store_text(content))
            self.sent = content
        except Failure as failure:
            self.answer(failure.editor_text)
        except (OSError, UnoError) as error:
            self.answer(t("The text was not stored: {error}", {"error": error}))

    def close_unless_changed(self, sentence: str) -> None:
        if not self.is_open or not self.sent:
            return
        if self.current_content().differing_parts(self.sent):
            self.explain(" ".join([sentence, t("It lacks what you have changed since."), SAVE_AS]))
        else:
            self.explain(sentence)
            self.document.setModified(False)
            self.office.dispatch(self.document, "CloseFrame")

    def listen(self, resolver: Resolver) -> None:
        while message := resolver.receive():
            self.events.put(message)
        self.events.put({})

    def next_event(self) -> Event | Message:
        while self.office.is_running():
            with contextlib.suppress(queue.Empty):
                return self.events.get(timeout=CHECK_SECONDS)
        self.is_open = False
        return Event.CLOSED

    def serve(self, resolver: Resolver, did_offer: Callable[[], None]) -> None:
        """Shows the button, and returns when the window has closed or the resolver has failed."""
        threading.Thread(target=self.listen, args=[resolver], daemon=True).start()
        on_main_thread = self.office.on_main_thread
        is_used = False
        try:
            on_main_thread(self.offer)
            did_offer()
            while (event := self.next_event()) is not Event.CLOSED:
                if not isinstance(event, dict):
                    on_main_thread(lambda: self.send(resolver))
                elif "refused" in event:
                    self.sent = None
                    on_main_thread(lambda: self.answer(event["refused"]))
                elif "used" in event:
                    is_used = True
                    resolver.release()
                    on_main_thread(lambda: self.close_unless_changed(event["used"]))
                elif not is_used:
                    break
        finally:
            resolver.release()
            self.office.had_window = True
            with contextlib.suppress(UnoError):
                if self.is_open and not is_used:
                    advice = t("Byline has stopped, and no longer holds the article.") + " " + SAVE_AS
                    on_main_thread(lambda: self.explain(advice))
                self.office.services.remove(self.button)
