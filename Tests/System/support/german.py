"""Ada and Grace work in German: in LibreOffice, in Files and in a CMS."""

import signal

from file_manager import Files
from forms import ARTICLE, FORM, Admin, Site, start_daemon
from harness import STORY
from kit import eventually
from notifications import Notifications
from office_desktop import desktops
from office_folders import share
from office_windows import DRAFT, HALF
from screen import Screen
from seats import BAR


def restart_in_german(machine):
    """Only the daemon gets the locale, so the other programs must follow it."""
    machine.stop_daemon()
    machine.start_daemon(**machine.environment | {"LC_ALL": "de_DE.UTF-8"})
    eventually("they meet", lambda: machine.byline("status")["connectivity"] == "connected")


def hand_over(*machines):
    for machine in machines:
        restart_in_german(machine)
    share(*machines)
    with desktops(*machines) as (ada, grace):
        ada.create("story.odt", DRAFT)
        ada.open("story.odt")
        ada.append(HALF)
        ada.sees(HALF)
        grace.machine.sees("Ada", "unsaved", article=ada.article)
        grace.open("story.odt")
        grace.sees(DRAFT, editable=False, bar="Ada hat ungespeicherte Änderungen.")
        grace.picture("german-held")
        grace.press("Anfragen")
        ada.sees(bar="Grace fragt dieses Dokument an.", button="Übergeben")
        ada.picture("german-asked")
        grace.picture("german-waiting")
        grace.press("Übernehmen")
        grace.sees(DRAFT + HALF, editable=True)
        ada.sees(editable=False, bar="Was Sie geändert haben, wurde gespeichert.")
        ada.picture("german-yielded")
        grace.signal_server(signal.SIGSTOP)
        grace.append(" more")
        grace.save()
        grace.sees(bar="Byline antwortet nicht.")
        grace.picture("german-no-server")


def files(ada, grace):
    with Screen(grace.scratch, grace.environment) as screen:
        notifications = Notifications(screen.bus)
        grace.environment = screen.environment
        restart_in_german(grace)
        ada.byline("claim", STORY)
        window = Files(screen, grace.folder)
        ask, take = "Diesen Artikel anfragen", "Von Ada übernehmen"
        window.shows(grace.story, "Ada", ask, "Auf diesen Artikel warten", take)
        window.choose(grace.story, "Auf diesen Artikel warten")
        window.shows(grace.story, "Ada (Sie warten)", ask, "Nicht mehr warten", take)
        notifications.sees("she learns her place", lambda one: "Nummer 1 in der Warteschlange" in one.text)
        ada.byline("release", STORY)
        notifications.sees("it is her turn", lambda one: f"Ada hat Ihnen {STORY} übergeben." in one.text)


def elements(ada, grace):
    def set_language(tag):
        page.run("(tag) => { document.documentElement.lang = tag; }", tag)

    Site(ada, grace)
    page = Admin.signed_in(ada)
    grace.byline("claim", ARTICLE)
    ada.sees("Grace", article=ARTICLE)
    page.go(FORM)
    for tag, text, button in (
        ("es", "Grace está editando este artículo.", "Pedir"),
        ("tlh", "Grace is editing this article.", "Ask"),
        ("de-AT", "Grace bearbeitet diesen Artikel.", "Anfragen"),
    ):
        set_language(tag)
        page.sees(f"{BAR} p", text)
        page.sees(f"{BAR} [data-verb=ask]", button)
    ada.stop_daemon()
    page.sees(f"{BAR} p", "Byline läuft nicht")
    set_language("es")
    start_daemon(ada)
    page.sees(f"{BAR} [data-verb=ask]", "Pedir")


if __name__ == "__main__":
    main({scenario.__name__: scenario for scenario in (hand_over, files, elements)})
