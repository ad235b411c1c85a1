"""<byline-lock> around Ace and CodeMirror 6, and around a widget whose text it cannot read."""

import pytest
from harness import steadily
from kit import eventually
from redux_site import Site, in_both_browsers, needs_site
from tools import needs

pytestmark = [needs_site, needs(".build/code-editors/packages"), in_both_browsers]

BAR = "byline-lock >>> "
EDITORS = ("#ace", "#older", "#newer")


@pytest.fixture
def site(lab, browser):
    site = Site(lab, browser)
    yield site
    site.has_no_errors()


@pytest.fixture
def tab(site):
    tab = site.open("code-editors.html")
    is_in(tab, "editing")
    return tab


def is_in(tab, state):
    tab.reaches(f"app.loads > 0 && document.querySelector('byline-lock[state={state}]')")


def content(tab):
    return tab.value("app.content()")


def press_backspace(tab, editor):
    before = content(tab)
    tab.click(editor)
    tab.key("Backspace")
    assert content(tab) != before, editor


def save(tab, press):
    saves = tab.value("app.saves")
    press()
    tab.reaches(f"app.saves > {saves}")


def lose_and_press_edit(site, tab):
    site.take("budget")
    is_in(tab, "lost")
    # Presses in the locked form change nothing.
    before = content(tab)
    for editor in EDITORS:
        tab.click(editor)
        tab.key("Backspace")
    assert content(tab) == before
    site.ask("release", "budget")
    tab.click(f"{BAR}[data-verb=edit]")


def edit_loads_at_once(site, tab):
    loads = tab.value("app.loads")
    lose_and_press_edit(site, tab)
    is_in(tab, "editing")
    assert tab.value("app.loads") == loads + 1


def edit_asks_before_it_loads(site, tab):
    changed = content(tab)
    lose_and_press_edit(site, tab)
    is_in(tab, "outdated")
    tab.click(f"{BAR}[data-verb=load]")
    tab.sees(f"{BAR}p", "Replace your text")
    assert content(tab) == changed
    tab.click(f"{BAR}[data-verb=loadNow]")
    is_in(tab, "editing")
    assert content(tab) != changed


def test_backspace_in_a_code_editor_counts_as_unsaved_and_scrolling_does_not(site, tab):
    for editor in EDITORS:
        tab.click(editor)
        for key in ("PageDown", "PageDown", "ArrowDown", "Control+a", "ArrowLeft"):
            tab.key(key)
        steadily(f"{editor} is unchanged", lambda: site.changes("budget") != "unsaved", 1)
        press_backspace(tab, editor)
        site.sees_unsaved("budget")
        save(tab, lambda: tab.click("#save"))
        eventually("it is saved", lambda: site.changes("budget") != "unsaved")


def test_edit_asks_before_it_replaces_a_change_that_the_element_cannot_read(site, tab):
    press_backspace(tab, "#unreadable")
    edit_asks_before_it_loads(site, tab)
    edit_loads_at_once(site, tab)

    # A failed save does not count.
    press_backspace(tab, "#unreadable")
    tab.run("() => { app.server = () => Promise.reject(new Error('502')); }")
    save(tab, lambda: tab.click("#save"))
    edit_asks_before_it_loads(site, tab)

    # A save does not cover a press that follows its start.
    tab.run("() => { app.server = () => new Promise((resolve) => { app.answer = resolve; }); }")
    tab.click("#save")
    tab.reaches("app.answer")
    press_backspace(tab, "#unreadable")
    save(tab, lambda: tab.value("app.answer()"))
    steadily("a press alone is not reported", lambda: site.changes("budget") != "unsaved", 1)
    edit_asks_before_it_loads(site, tab)


def test_edit_loads_at_once_after_a_save_by_button_key_or_take_over(site, tab):
    for press in (lambda: tab.click("#save"), lambda: tab.key("Control+s")):
        press_backspace(tab, "#ace")
        save(tab, press)
        tab.key("Control")
        tab.click("#heading")
        edit_loads_at_once(site, tab)

    press_backspace(tab, "#newer")
    site.sees_unsaved("budget")
    save(tab, lambda: edit_loads_at_once(site, tab))


def test_a_press_on_the_bar_is_not_a_press_in_the_form(site, tab):
    site.sees_hers("budget")
    site.ask("ask", "budget")
    tab.click(f"{BAR}[data-verb=decline]")
    edit_loads_at_once(site, tab)
