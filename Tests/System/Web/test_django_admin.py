"""Django's admin with the recipe in cms/django, and real editors inside <byline-lock>."""

import subprocess

from forms import ARTICLE, FORM, LIST, SITE, Admin, Site, needs_form_tools, start_daemon
from seats import BAR

pytestmark = needs_form_tools


def test_after_a_hand_over_the_old_form_cannot_overwrite_the_newer_text(ada, grace):
    site = Site(ada, grace)
    hers, theirs = Admin.signed_in(ada), Admin.signed_in(grace)
    hers.go(FORM)
    hers.write("The council")
    grace.sees("Ada", "unsaved", article=ARTICLE)
    reports = "() => performance.getEntriesByType('resource').some(({ name }) => name.endsWith('/activity'))"
    hers.until("typing in the frame is activity", lambda: hers.run(reports))

    theirs.go(FORM)
    theirs.is_in("locked")
    theirs.run("() => tinymce.get(0).focus()")
    theirs.try_to_type()
    assert theirs.text() == "Draft."
    theirs.cannot_submit()
    theirs.click(f"{BAR} [data-verb=ask]")
    hers.sees_on_top("Grace asks for this article")
    hers.paste(" voted")
    hers.photograph("django-request")
    hers.click(f"{BAR} [data-verb=decline]")
    hers.sees_no(f"{BAR} button")
    hers.paste(".")
    hers.save("_continue")
    site.has("The council voted.")

    hers.write("The council voted twice.")
    theirs.click(f"{BAR} [data-verb=take]")
    theirs.click(f"{BAR} [data-verb=takeNow]")
    hers.sees_on_top("Grace took this article over")
    hers.copies_all("iframe", "The council voted twice.")
    hers.cannot_submit()
    hers.photograph("django-loss")
    assert theirs.load_current_text() == "The council voted."
    theirs.write("By Grace.")
    theirs.save()
    site.has("By Grace.")
    assert (grace.lock(ARTICLE) or {}).get("changes", {}).get("state") != "unsaved"
    assert not hers.errors + theirs.errors, hers.errors + theirs.errors


def test_an_old_page_never_overwrites_a_newer_text(ada, grace):
    site = Site(ada, grace)
    hers, theirs = Admin.signed_in(ada), Admin.signed_in(grace)
    theirs.go(FORM)
    theirs.write("Before her daemon ran.")
    ada.stop_daemon()
    hers.go(FORM)
    hers.is_in("offline")
    theirs.save()
    grace.sees_free(ARTICLE)
    start_daemon(ada)
    hers.is_refused()
    site.has("Before her daemon ran.")
    hers.go(FORM)
    hers.is_in("editing")

    hers.go(LIST)
    grace.sees_free(ARTICLE)
    hers.back()
    hers.is_in("editing")
    hers.go(LIST)
    grace.sees_free(ARTICLE)
    theirs.go(FORM)
    theirs.write("Before Back.")
    theirs.save()
    ada.sees_free(ARTICLE)
    hers.back()
    assert hers.load_current_text() == "Before Back."

    with hers.second_tab(FORM):
        hers.write("In her other tab.")
        # The daemon will know this revision, but not the next one.
        ada.byline("saved", ARTICLE, "--revision", "3")
        hers.save("_continue")
        hers.is_in("editing")
    assert hers.load_current_text() == "In her other tab."
    site.has("In her other tab.")


def test_a_form_that_is_posted_again_never_overwrites_a_newer_text(ada, grace):
    site = Site(ada, grace)
    page = Admin.signed_in(ada)

    def post_without_title(text):
        page.write(text)
        page.fill("#id_title", " ")
        page.save()
        page.sees(".errorlist", "required")
        page.is_in("editing")

    page.go(FORM)
    post_without_title("Corrected.")
    page.fill("#id_title", "Budget")
    page.save("_continue")
    site.has("Corrected.")

    for fragment in ("", "#content"):
        post_without_title("Never saved.")
        grace.byline("take", ARTICLE, "--yes", "--now")
        grace.byline("release", ARTICLE)
        ada.sees_free(ARTICLE)
        page.reload()
        page.is_in("outdated")
        page.copies_all("iframe", "Never saved.")
        page.run("(fragment) => { if (fragment) location.hash = fragment; }", fragment)
        assert page.load_current_text() == "Corrected."

    page.go(FORM)
    site.query("UPDATE news_article SET revision = revision + 1")
    page.is_refused()
    site.has("Corrected.")


def test_an_editor_who_works_alone_is_never_refused(ada, grace):
    site = Site(ada, grace)
    page = Admin.signed_in(ada)

    def saves(text):
        page.write(text)
        page.save("_continue")
        site.has(text)
        page.is_in("editing")

    page.go(FORM)
    assert page.autosave("Once.") and page.autosave("Twice.")
    assert not page.autosave("Overtaken.", byline_sequence="1")
    for malformed in ({"byline_sequence": "²"}, {"byline_sequence": "9" * 5000}, {"byline_form": "\0"}):
        assert not page.autosave("Judged by its base.", **malformed)
    page.fill("#id_title", " ")
    page.save()
    page.sees(".errorlist", "required")
    page.fill("#id_title", "Budget")
    saves("After autosaves and an invalid form.")
    assert page.autosave("Judged by its base.", byline_sequence="x")
    page.go(FORM)

    assert page.autosave("Before an import.")
    site.query("UPDATE news_article SET revision = revision + 1")
    page.is_refused()

    page.go(FORM)
    with page.second_tab(FORM):
        assert not page.autosave("A preview that stores nothing.", title="")
    saves("After her other tab.")

    page.fill("#id_title", "Typed before the login expired")
    site.query("DELETE FROM django_session")
    page.save()
    page.log_in()
    page.is_in("editing")
    with page.leaving():
        page.run("() => history.go(-2)")
    page.sees("#id_title", "Typed before the login expired")
    saves("After the login.")

    ada.stop_daemon()
    page.go(FORM)
    page.sees(f"{BAR} [data-verb=confirm]")
    page.photograph("django-no-daemon")
    page.click(f"{BAR} [data-verb=confirm]")
    page.write("Without a daemon.")
    page.save()
    site.has("Without a daemon.")
    assert not page.errors, page.errors


def test_after_a_loss_rich_text_stays_whole_and_can_be_copied(ada, grace):
    Site(ada, grace)
    page = Admin.signed_in(ada)
    page.go(f"{SITE}/static/editors.html")
    page.sees(".ready")
    page.write("A draft without an id.")
    page.run("(id) => document.querySelector('byline-lock').setAttribute('article', id)", ARTICLE)
    grace.sees("Ada", article=ARTICLE)
    page.is_in("editing")
    page.click("#rich")
    page.paste("Far")
    ada.stop_daemon()
    page.is_in("offline")
    start_daemon(ada)
    page.is_in("editing")
    page.paste(" down")
    grace.start("ask", ARTICLE, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    page.sees_on_top("Grace asks")
    page.paste(".")
    page.key("Control+a")
    grace.byline("take", ARTICLE, "--yes", "--now")
    page.sees_on_top("Grace took")
    assert page.run("() => scrollY > 1000 && document.activeElement.id") == "rich"
    page.try_to_type()
    page.cannot_submit()
    page.click(".tox-tinymce-inline [aria-label=Undo]")
    page.copies_all("#rich", "Far down.")
    page.click(f"{BAR} button", "Dismiss")
    page.sees_no(f"{BAR} [popover]")
    page.run("() => scrollTo(0, 0)")
    page.copies_all("iframe", "A draft without an id.")
    page.copies_all(".CodeMirror", "\n".join(f"Line {number}" for number in range(200)))
    page.click("[role=tab]")
    page.sees("#notes")

    grace.byline("release", ARTICLE)
    page.click(f"{BAR} [data-verb=edit]")
    page.click(f"{BAR} [data-verb=load]")
    page.click(f"{BAR} [data-verb=loadNow]")
    page.write("Editable again.")
    assert page.text() == "Editable again." and not page.errors, page.errors
