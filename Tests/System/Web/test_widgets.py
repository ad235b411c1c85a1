"""<byline-lock> around real editors, with real keys and clicks."""

import time

from firefox import Firefox
from kit import eventually
from redux_site import Site, in_both_browsers, needs_site, needs_widgets

# Longer than the element waits after a release, and than its report needs to reach Grace.
REPORT_DELAY = 0.8
FRAMED, BAR, BULLETS = "#framed_ifr >>> ", "byline-lock >>> ", ".tox [aria-label='Bullet list']"


def content(tab):
    assert (parts := tab.value("app.content()"))
    return parts


def is_in(tab, state):
    tab.reaches(f"app.isReady && document.querySelector('byline-lock[state={state}]')")


def mark_saved(site, tab):
    tab.value("app.byline.setUnsaved('budget', false)")
    eventually("Grace sees no changes", lambda: site.changes("budget") != "unsaved")


def act(tab, *steps):
    """A step is a key, or a selector to click."""
    for step in steps:
        (tab.click if step[0] in "#." else tab.key)(step)


def reported(site):
    time.sleep(REPORT_DELAY)
    return site.grace.lock("budget").get("changes", {}).get("state")


def a_change_without_an_input_event_counts_as_unsaved(site, tab):
    tab.reaches(f'!document.querySelector("{BULLETS}[aria-disabled=true]")')
    for steps in (
        [".CodeMirror", "Backspace"],
        [".CodeMirror", "Control+z"],
        ["#rich", "#list"],
        [".select2-selection", ".select2-results__option:last-child"],
        [f"{FRAMED}p", BULLETS],
        [".tox [aria-label='Align center']"],
        [f"{FRAMED}li", "Control+z"],
    ):
        before = content(tab)
        act(tab, *steps)
        assert content(tab) != before, steps
        eventually(f"{steps} is unsaved", lambda: site.changes("budget") == "unsaved")
        mark_saved(site, tab)


def a_new_order_of_the_fields_counts_as_unsaved(site, tab):
    tab.drag("#order li", "#order li:last-child")
    site.sees_unsaved("budget")


def a_reader_changes_nothing(site, tab):
    framed = [FRAMED + one for one in ("a", "td", "[contenteditable=false]")]
    for steps in (
        ["#heading", "PageDown", "#headline", "Control+a", "Control+c", "Tab", "Tab"],
        [".CodeMirror", "ArrowDown", "PageDown", "Control+a", "Control+c", "#rich", "ArrowLeft"],
        [*framed, "ArrowLeft", "ArrowDown", "Control+a", "#notes"],
        [".select2-selection", "Escape", "#open", "#dismiss", "#sources"],
        # The page puts the new revision into a hidden field.
        ["#save"],
    ):
        act(tab, *steps)
        assert reported(site) != "unsaved", steps


def a_save_counts_for_the_press_before_it_and_not_for_one_during_it(site, tab):
    act(tab, ".CodeMirror", "Backspace")
    assert tab.value("app.byline.save('budget', () => 7)")["isDone"]
    assert reported(site) != "unsaved"

    tab.run("() => { app.server = new Promise((resolve) => { app.answer = resolve; }); }")
    act(tab, "Backspace", "#save", ".CodeMirror", "Backspace")
    time.sleep(REPORT_DELAY)
    assert tab.value("app.answer(), app.saved")["isDone"]
    assert reported(site) == "unsaved"


def after_backspace_a_take_over_lets_her_save_and_replaces_nothing(site, tab):
    act(tab, ".CodeMirror", "Backspace")
    changed = content(tab)
    site.sees_unsaved("budget")
    assert site.take("budget")["lock"]["handover"]["state"] == "unsaved"
    is_in(tab, "lost")
    assert tab.value("app.yields") == 1
    site.ask("release", "budget")
    tab.click(f"{BAR}[data-verb=edit]")
    is_in(tab, "outdated")
    assert content(tab) == changed


def a_dialog_that_is_open_at_a_loss_can_be_closed(site, tab):
    tab.click("#open")
    site.take("budget")
    is_in(tab, "lost")
    # In a small window, the floating bar covers the dialog's button.
    tab.click(f"{BAR}.placing button")
    for steps in (["#dismiss"], ["#caption", "x", "Escape"]):
        tab.value("bootstrap.Modal.getInstance('#dialog').show()")
        act(tab, *steps)
        tab.reaches("!document.querySelector('.modal.show, .modal-backdrop')")
    assert tab.value("document.querySelector('#caption').value") == "The town hall"


def a_foreign_frame_in_which_she_was_typing_takes_no_key_after_a_loss(site, tab):
    act(tab, "#foreign", "x")
    tab.reaches("app.foreignText === 'x'")
    site.take("budget")
    is_in(tab, "lost")
    tab.key("y")
    time.sleep(REPORT_DELAY)
    assert tab.value("app.foreignText") == "x"


def a_colleagues_article_can_be_read_and_neither_changed_nor_submitted(site, tab):
    editors = ("#shadow >>> input", "#foreign", ".CodeMirror", "#rich", f"{FRAMED}p")
    before = content(tab)
    assert True in before, "`load` has clicked the checkbox"
    for field in ("#headline", "#notes", "#status", editors[0], "#shadow >>> select", *editors[1:]):
        act(tab, field, "x", "Backspace", "Backspace", "ArrowDown", "Enter")
        if not isinstance(tab, Firefox):
            tab.demand("Input.imeSetComposition", text="^", selectionStart=1, selectionEnd=1)
            tab.paste("ê")
        act(tab, *(f"Control+{letter}" for letter in "acxvz"))
        assert content(tab) == before, field
    act(tab, "#label", "#list", ".select2-selection", "ArrowDown", "Enter", BULLETS, "#save", "#remove")
    tab.drag("#order li", "#order li:last-child")
    tab.value("document.forms[0].requestSubmit()")
    assert content(tab) == before
    assert tab.value("app.submissions") == 0

    act(tab, "#rich", "Control+a")
    assert tab.value("String(getSelection())") == "Plain rich text"
    assert tab.value("getSelection().removeAllRanges(), find('Quay')")
    act(tab, ".CodeMirror", "PageDown", "PageDown")
    tab.reaches("document.querySelector('.CodeMirror-scroll').scrollTop > 0")

    site.ask("release", "budget")
    tab.click(f"{BAR}[data-verb=edit]")
    is_in(tab, "editing")
    assert tab.value("[...document.querySelectorAll('[readonly], [inert]')].map(({ id }) => id)") == ["slug"]
    for field in ("#copy", *editors):
        unchanged = content(tab)
        act(tab, field, "x")
        tab.until(f"{field} takes keys again", lambda unchanged=unchanged: content(tab) != unchanged)
    tab.click(BULLETS)
    assert "<ul>" in str(content(tab))


def play(site, scenario, state="editing"):
    tab = site.open("widgets.html")
    is_in(tab, state)
    if state == "editing":
        mark_saved(site, tab)
    scenario(site, tab)
    site.has_no_errors()
    tab.value("document.querySelector('byline-lock').remove()")
    site.ask("release", "budget")
    site.grace.sees_free("budget", 20)
    tab.close_tab()


@needs_site
@needs_widgets
@in_both_browsers
def test_a_form_with_real_editors(lab, browser):
    site = Site(lab, browser)
    play(site, a_change_without_an_input_event_counts_as_unsaved)
    play(site, a_new_order_of_the_fields_counts_as_unsaved)
    play(site, a_reader_changes_nothing)
    play(site, a_save_counts_for_the_press_before_it_and_not_for_one_during_it)
    play(site, after_backspace_a_take_over_lets_her_save_and_replaces_nothing)
    play(site, a_dialog_that_is_open_at_a_loss_can_be_closed)
    play(site, a_foreign_frame_in_which_she_was_typing_takes_no_key_after_a_loss)
    site.ask("claim", "budget")
    play(site, a_colleagues_article_can_be_read_and_neither_changed_nor_submitted, "locked")
