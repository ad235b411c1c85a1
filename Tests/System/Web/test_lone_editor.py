"""No key and no click is lost in a <byline-lock>, with and without the option serverChecksBase."""

import subprocess

import pytest
from cms_desk import ARTICLE, Desk
from forms import SITE, needs_form_tools, start_daemon
from harness import steadily
from kit import eventually, lab
from seats import BAR

pytestmark = needs_form_tools

OPTIONS = ("", "checks")


def test_no_key_is_lost_in_an_outage(ada, grace):
    page = Desk.of(ada, grace)
    for option in OPTIONS:
        page.open(f"layout=long&{option}")
        page.click("textarea")
        keys = ""
        for begin, end in (
            (ada.stop_daemon, lambda: start_daemon(ada)),
            (lambda: lab("cable", ada.number, "down"), lambda: lab("cable", ada.number, "up")),
        ):
            begin()
            keys += page.type_until(lambda: page.state() == "offline")
            page.sees_on_top("You can keep typing")
            assert not page.run("() => byline.selectors.isMine(byline.store.getState(), 'budget')")
            page.cannot_submit()
            page.sees_on_top("Your text was not sent")
            page.photograph(f"outage-{option}")
            end()
            keys += page.type_until(lambda: page.state() == "editing")
            page.sees_on_top("Save it again")
        assert page.save()["text"] == keys
    assert not page.errors, page.errors


def test_no_click_is_lost_behind_a_confirming_dialog(ada, grace):
    page = Desk.of(ada, grace)
    ask = "(++globalThis.dialogs, confirm('Publish?'))"
    send = """((data) => fetch("/done", { method: "POST", body: new URLSearchParams(data) })
      .then(() => location.assign("/done")))"""
    send_permit = f"({{ token }}) => {send}({{ title: form.title.value, byline_token: token }})"
    handlers = (
        f"form.verb.onclick = () => {ask}",
        f"form.verb.onclick = () => ({ask} && form.submit(), false)",
        f"form.onsubmit = () => {ask}",
        f"form.onsubmit = (event) => (event.stopPropagation(), {ask})",
        f"form.onsubmit = () => ({ask} && {send}(new FormData(form)), false)",
        f"form.verb.onclick = () => ({ask} && {send}(new FormData(form)), false)",
        f"form.verb.onclick = () => ({ask} && byline.save('budget', {send_permit}), false)",
    )

    def prepare(handler, option):
        page.open(option)
        page.run(f"() => {{ globalThis.dialogs = 0; const [form] = document.forms; {handler} }}")
        page.paste("Budget")

    for number, handler in enumerate(handlers):
        prepare(handler, OPTIONS[number % 2])
        with page.leaving(), page.confirming():
            pass
        (form,) = page.sent()
        assert form["title"] == "Budget" and int(form["byline_token"]) > 0, form
        assert form.get("verb") == (None if "form.submit" in handler or "fetch" in handler else "publish")

    for handler, option in zip((handlers[0], handlers[2]), OPTIONS, strict=True):
        prepare(handler, option)
        with page.confirming():
            grace.byline("take", ARTICLE, "--yes", "--now")
        page.sees_on_top("Your text was not sent. Grace took this article over")
        assert page.run("() => globalThis.dialogs") == 1 and not page.sent()
        grace.byline("release", ARTICLE)
        ada.sees_free(ARTICLE)
    assert not page.errors, page.errors


def test_no_key_is_lost_in_any_layout_or_after_going_back(ada, grace):
    page = Desk.of(ada, grace)
    for query in ("", "load", "early&slow"):
        page.open(query)
        page.paste("Budget")
        assert page.texts("input") == ["Budget"], query

    page.fill("textarea", "Her words.")
    page.go(f"{SITE}/done")
    page.back()
    page.is_in("editing")
    page.sees("textarea", "Her words.")
    page.save()
    page.back()
    page.is_in("outdated")
    page.sees("textarea:read-only", "Her words.")

    grace.byline("take", ARTICLE, "--yes", "--now")
    ada.sees("Grace", article=ARTICLE)
    page.open("", "locked")
    page.sees(f"{BAR} .bar:not([popover])", "Grace is editing")
    page.open("layout=full", "locked")
    page.sees(f"{BAR} :popover-open", "Grace is editing")
    page.photograph("full-window-locked")
    page.open("", "locked")
    page.run("() => { document.body.className = 'full'; }")
    page.sees(f"{BAR} :popover-open", "Grace is editing")
    grace.byline("release", ARTICLE)
    ada.sees_free(ARTICLE)

    page.open("layout=full")
    grace.start("ask", ARTICLE, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    page.sees_on_top("Grace asks")
    page.photograph("full-window-request")
    page.click(f"{BAR} button", "Move")
    page.paste("Moved")
    page.photograph("full-window-moved")
    assert page.save()["title"] == "Moved" and not page.errors, page.errors


def test_a_form_hands_its_article_over_and_gets_it_back(ada, grace):
    page = Desk.of(ada, grace)
    page.open("script")
    page.paste("Saved")
    grace.sees("Ada", "unsaved", article=ARTICLE)
    assert page.run("async () => (await byline.save('budget', () => 2)).isDone")
    grace.sees("Ada", "saved", article=ARTICLE)
    page.paste(", and more")
    grace.sees("Ada", "unsaved", article=ARTICLE)
    assert grace.byline("take", ARTICLE, "--yes")["lock"]["handover"]["state"] == "unsaved"

    page.open("", "locked")
    page.click(f"{BAR} [data-verb=ask]")
    page.sees(f"{BAR} p", "You have asked for it")
    # The place that precedes the question has a shorter time limit.
    steadily("she stays in line", lambda: "You are next" in page.sees(f"{BAR} p"), 12)
    grace.byline("give", ARTICLE, "Ada")
    page.sees(f"{BAR} p", "The article is yours now")
    grace.sees("Ada", article=ARTICLE)
    page.new_tab("about:blank")
    grace.sees_free(ARTICLE)


@pytest.mark.parametrize("policy", ["advisory", "quorum"])
def test_an_editor_can_choose_to_save_without_a_lock(ada, grace):
    def goes_on(state="offline"):
        page.is_in(state)
        page.click(f"{BAR} [data-verb=confirm]")
        page.sees(f"{BAR} p", "You are editing without a lock")
        page.click("textarea")
        page.paste("Mine.")
        page.photograph("without-a-lock")
        form = page.save()
        assert (form["byline_token"], form["byline_claim"], form["byline_base"]) == ("0", "", "1"), form
        return form["text"]

    page = Desk.of(ada, grace)
    lab("cable", ada.number, "down")
    eventually("she is cut off", lambda: ada.byline("status")["cutOff"])
    is_quorum = ada.byline("status")["policy"] == "quorum"
    if not is_quorum:
        page.open("", "offline")
        page.click(f"{BAR} [data-verb=confirm]")
        page.sees(f"{BAR} p", "It must connect to your colleagues first")
        page.cannot_submit()
    for query, text in (("checks", "Mine."), ("checks&load", "Loaded.Mine.")):
        page.go(f"{SITE}/?{query}")
        assert goes_on("waiting" if is_quorum else "offline") == text

    ada.stop_daemon()
    page.open("", "offline")
    page.sees(f"{BAR} p", "Byline is not running")
    assert not page.texts(f"{BAR} [data-verb]")
    for query, text in (("checks", "Mine."), ("checks&load", "Loaded.Mine.")):
        page.go(f"{SITE}/?{query}")
        assert goes_on() == text

    # The text that she has loaded and changed stays when the lock comes.
    page.open("checks&load", "offline")
    page.click(f"{BAR} [data-verb=confirm]")
    page.is_in("editing")
    page.fill("textarea", "Typed at home.")
    lab("cable", ada.number, "up")
    start_daemon(ada)
    grace.sees("Ada", "unsaved", article=ARTICLE)
    page.sees_no(f"{BAR} [part=bar]")
    form = page.save()
    assert form["text"] == "Typed at home." and int(form["byline_token"]) > 0, form
    assert not page.errors, page.errors


def test_keys_that_precede_the_connection_are_kept(ada, grace):
    page = Desk.of(ada, grace)

    def type_while_connecting(when):
        page.open(f"focus={when}", "offline")
        assert "editing" not in page.run("() => formerStates")
        if when == "later":
            page.run("() => document.forms[0].title.focus()")
        page.paste("Budget")
        assert page.texts("input") == ["Budget"], when
        page.run("() => connect()")

    for when in ("now", "later"):
        type_while_connecting(when)
        page.is_in("editing")
        assert page.save()["title"] == "Budget"

    grace.byline("take", ARTICLE, "--yes", "--now")
    ada.sees("Grace", article=ARTICLE)
    type_while_connecting("later")
    page.sees(f"{BAR} p", "Grace is editing", "Your text is still below")
    page.sees("input:read-only:focus", "Budget")
    page.cannot_submit()
    assert page.run("() => byline.save('budget', () => 2)")["text"].startswith("Grace holds")
    assert not page.errors, page.errors


def test_she_may_keep_her_text_only_if_nobody_has_saved_another(ada, grace):
    page = Desk.of(ada, grace)

    def lose_and_regain(*release_options):
        grace.byline("take", ARTICLE, "--yes", "--now")
        page.click(f"{BAR} [data-verb=wait]")
        page.sees(f"{BAR} p", "You are next")
        grace.byline("release", ARTICLE, *release_options)
        page.is_in("outdated")
        page.cannot_submit()
        return page.texts(f"{BAR} [data-verb]")

    page.open("checks")
    page.fill("textarea", "Saved.")
    assert page.run("() => byline.save('budget', () => (document.cookie = 'revision=2', 2))")["isDone"]
    page.paste(" Later words.")
    page.go(f"{SITE}/done")
    page.back()
    page.is_in("editing")
    form = page.save()
    assert (form["text"], form["byline_base"]) == ("Saved. Later words.", "2"), form

    page.open("checks")
    page.fill("textarea", "Her words")
    assert lose_and_regain() == ["Load the current version", "Keep my text"]
    page.photograph("keep-my-text")
    page.click(f"{BAR} [data-verb=keep]")
    page.is_in("editing")
    page.paste(" stay.")
    form = page.save()
    assert (form["text"], form["byline_base"]) == ("Her words stay.", "2"), form

    page.open("checks")
    page.fill("textarea", "Too late.")
    assert lose_and_regain("--revision", "3") == ["Load the current version"]
    assert not page.errors, page.errors


def test_a_new_element_starts_from_its_own_revision(ada, grace):
    page = Desk.of(ada, grace)

    def permit():
        page.is_in("editing")
        return page.run("() => byline.permit('budget')")

    def replace(revision):
        markup = f'<byline-lock article="budget" revision="{revision}" fields><form></form></byline-lock>'
        page.run("(markup) => { document.querySelector('byline-lock').outerHTML = markup; }", markup)

    page.open("checks")
    first = permit()
    page.run("() => document.body.append(document.querySelector('byline-lock'))")
    assert permit()["form"] == first["form"]
    replace(1)
    second = permit()
    assert second["form"] != first["form"] and second["revision"] == "1", second
    assert page.run("() => byline.save('budget', () => 2)")["isDone"]
    replace(1)
    page.is_in("outdated")
    page.cannot_submit()
    replace(2)
    assert permit()["revision"] == "2" and not page.errors, page.errors
