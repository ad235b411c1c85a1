"""Django's admin with the recipe in cms/django, and real editors inside <byline-lock>."""

import contextlib
import shutil
import sqlite3
import subprocess

from kit import ROOT, eventually, start
from page import OPTIONS, Page
from seats import BAR, CMS

PYTHON = ROOT / ".build/django/bin/python"
SITE = "http://127.0.0.1:9000"
LIST = f"{SITE}/admin/news/article/"
FORM = f"{LIST}1/change/"
ARTICLE = "news/1"
FIXTURE = """
User.objects.create_superuser("editor", password="secret")
Article.objects.create(title="Budget passes", body="<p>Draft.</p>")
"""


class Site:
    """One project and database, which is served on each editor's loopback."""

    def __init__(self, *machines):
        self.path = machines[0].scratch / "site"
        self.create()
        restart(*machines)
        for machine in machines:
            server = [*machine.launcher(), PYTHON, self.path / "manage.py", "runserver", "9000", "--noreload"]
            start(server, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            eventually("Django answers", lambda one=machine: download(one, f"{SITE}/admin/login/"), 60)
        module = download(machines[0], "http://127.0.0.1:7948/byline-redux.js")
        (self.path / "news/static/byline-redux.js").write_bytes(module)

    def create(self):
        shutil.copytree(CMS / "django", self.path / "news")
        shutil.copytree("/usr/share/javascript/codemirror/lib", self.path / "news/static/codemirror/lib")
        shutil.copy(CMS / "editors.html", self.path / "news/static")
        self.python("-m", "django", "startproject", "daily", ".")
        with open(self.path / "daily/settings.py", "a") as settings:
            settings.write('INSTALLED_APPS += ["news", "tinymce"]\n')
        self.python("manage.py", "migrate", "--run-syncdb")
        self.python("manage.py", "shell", "-c", FIXTURE)

    def python(self, *arguments):
        subprocess.run([PYTHON, *arguments], cwd=self.path, check=True, stdout=subprocess.DEVNULL)

    def query(self, statement):
        with contextlib.closing(sqlite3.connect(self.path / "db.sqlite3")) as database, database:
            return database.execute(statement).fetchone()

    def has(self, text):
        assert (body := self.query("SELECT body FROM news_article")[0]) == f"<p>{text}</p>", body


def start_daemon(machine):
    machine.start_daemon(BYLINE_ALLOW_ORIGIN=SITE)


def restart(*machines):
    """Restarts their daemons, so that they allow the site."""
    for machine in machines:
        machine.stop_daemon()
        start_daemon(machine)
    for machine in machines:
        eventually("they meet", lambda one=machine: one.byline("status")["connectivity"] == "connected")


def download(machine, url):
    return subprocess.run([*machine.launcher(), "curl", "-sf", "-m", "20", url], capture_output=True).stdout


class Form(Page):
    """A page with a <byline-lock>."""

    options = f"{OPTIONS} --disable-features=BackForwardCache"

    @contextlib.contextmanager
    def leaving(self):
        self.run("() => { globalThis.isOld = true; }")
        yield
        script = "() => !globalThis.isOld && document.readyState === 'complete'"
        self.until("the next page has loaded", lambda: self.run(script))

    def go(self, url):
        with self.leaving():
            self.call("Page.navigate", url=url)

    def back(self):
        with self.leaving():
            self.run("() => history.back()")

    def is_in(self, state):
        self.sees(f"byline-lock[state={state}]")

    def shortcut(self, letter):
        for kind in ("rawKeyDown", "keyUp"):
            key = {"key": letter, "modifiers": 2, "windowsVirtualKeyCode": ord(letter.upper())}
            self.call("Input.dispatchKeyEvent", type=kind, **key)

    def cannot_submit(self):
        # The browser builds a form's data as the first step of sending it.
        self.run("() => addEventListener('formdata', () => { globalThis.wasSent = true; })")
        self.run("() => { globalThis.wasSent = false; }")
        self.shortcut("s")
        for method in ("requestSubmit", "submit"):
            self.run("(method) => document.querySelector('byline-lock form')[method]()", method)
        assert self.run("() => globalThis.wasSent") is False

    def sees_on_top(self, text):
        self.sees(f"{BAR} p", text)
        assert self.run("""() => {
          const root = document.querySelector("byline-lock").shadowRoot;
          const { x, y } = root.querySelector("p").getBoundingClientRect();
          return root.elementFromPoint(x + 2, y + 2) === root.querySelector("p");
        }""")


class Admin(Form):
    @classmethod
    def signed_in(cls, machine):
        page = cls.on(machine)
        page.sees("#board")
        page.go(f"{LIST}add/")
        page.log_in()
        page.click("[data-verb=connect]")
        page.is_in("editing")
        return page

    def log_in(self):
        self.fill("#id_username", "editor")
        self.fill("#id_password", "secret")
        self.key("Enter")

    def is_in(self, state):
        super().is_in(state)
        self.until("TinyMCE has started", lambda: self.run("() => globalThis.tinymce?.get(0)?.initialized"))

    def text(self, editor=0):
        return self.run("(editor) => tinymce.get(editor).getContent({ format: 'text' })", editor)

    def write(self, text):
        self.is_in("editing")
        self.click("iframe")
        self.shortcut("a")
        self.paste(text)

    def try_to_type(self):
        self.call("Input.imeSetComposition", text="^", selectionStart=1, selectionEnd=1)
        self.paste("ê")
        self.key("Enter")
        for letter in "zx":
            self.shortcut(letter)

    def copies_all(self, selector, text):
        self.click(selector)
        self.shortcut("a")
        self.try_to_type()
        self.shortcut("c")
        assert (copied := self.clipboard().strip()) == text, copied

    def save(self, button="_save"):
        with self.leaving():
            self.click(f"[name={button}]")

    def is_refused(self):
        for _ in range(2):
            self.write("Only the server can refuse this.")
            self.save()
            self.sees(".errorlist", "This form is outdated")
            self.is_in("editing")
            assert self.text() == "Only the server can refuse this."

    def autosave(self, text, **changes):
        """Sends the form without telling Byline the answer. Returns whether the server has accepted it."""
        self.write(text)
        script = """async (changes) => {
          tinymce.triggerSave();
          const body = new FormData(document.querySelector("byline-lock form"));
          for (const [name, value] of Object.entries(changes)) body.set(name, value);
          const response = await fetch("", { method: "POST", body, redirect: "manual" });
          return { 0: "accepted", 200: "refused" }[response.status];
        }"""
        return {"accepted": True, "refused": False}[self.run(script, changes)]

    def load_current_text(self):
        self.is_in("outdated")
        self.cannot_submit()
        # The bar says how to keep her text only if she may have one.
        has_own_text = "keep" in self.texts(f"{BAR} p")[0]
        if has_own_text:
            self.click(f"{BAR} [data-verb=load]")
        with self.leaving():
            self.click(f"{BAR} [data-verb={'loadNow' if has_own_text else 'load'}]")
        self.is_in("editing")
        return self.text()


def handover(ada, grace):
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


def old_pages(ada, grace):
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


def posts(ada, grace):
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


def alone(ada, grace):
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


def editors(ada, grace):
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
    page.shortcut("a")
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


if __name__ == "__main__":
    main({scenario.__name__: scenario for scenario in (handover, old_pages, posts, alone, editors)})
