"""Django's admin with the very text of Fencing.md, and real editors inside <byline-lock>."""

import contextlib
import re
import shutil
import sqlite3
import subprocess

from harness import ROOT, eventually, main, start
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
        for machine in machines:
            machine.stop_daemon()
            start_daemon(machine)
            server = [*machine.launcher(), PYTHON, self.path / "manage.py", "runserver", "9000", "--noreload"]
            start(server, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            eventually("Django answers", lambda one=machine: download(one, f"{SITE}/admin/login/"), 60)
        for machine in machines:
            eventually("they meet", lambda one=machine: one.byline("status")["connectivity"] == "connected")
        module = download(machines[0], "http://127.0.0.1:7948/byline-redux.js")
        (self.path / "news/static/byline-redux.js").write_bytes(module)

    def create(self):
        shutil.copytree("/usr/share/javascript/codemirror/lib", self.path / "news/static/codemirror/lib")
        shutil.copy(CMS / "editors.html", self.path / "news/static")
        self.python("-m", "django", "startproject", "daily", ".")
        with open(self.path / "daily/settings.py", "a") as settings:
            settings.write('INSTALLED_APPS += ["news", "tinymce"]\n')
        manual = (ROOT / "Sources/Documentation/integrator/Fencing.md").read_text()
        for text, name in re.findall(r"^```\w+\n(\{?# (news/\S+).*?)^```", manual, re.MULTILINE | re.DOTALL):
            (self.path / name).parent.mkdir(parents=True, exist_ok=True)
            (self.path / name).write_text(text)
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
    machine.start_daemon({"BYLINE_ALLOW_ORIGIN": SITE})


def download(machine, url):
    return subprocess.run([*machine.launcher(), "curl", "-sf", "-m", "20", url], capture_output=True).stdout


class Admin(Page):
    options = f"{OPTIONS} --disable-features=BackForwardCache"

    @classmethod
    def signed_in(cls, machine):
        page = cls.on(machine)
        page.sees("#board")
        page.go(f"{LIST}add/")
        page.fill("#id_username", "editor")
        page.fill("#id_password", "secret")
        page.key("Enter")
        page.click("[data-verb=connect]")
        page.is_in("editing")
        return page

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
        self.until("TinyMCE has started", lambda: self.run("() => globalThis.tinymce?.get(0)?.initialized"))

    def text(self, editor=0):
        return self.run("(editor) => tinymce.get(editor).getContent({ format: 'text' })", editor)

    def shortcut(self, letter):
        for kind in ("rawKeyDown", "keyUp"):
            key = {"key": letter, "modifiers": 2, "windowsVirtualKeyCode": ord(letter.upper())}
            self.call("Input.dispatchKeyEvent", type=kind, **key)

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

    def load_current_text(self):
        self.is_in("outdated")
        self.cannot_submit()
        with self.leaving():
            self.click(f"{BAR} [data-verb=load]")
        self.is_in("editing")
        return self.text()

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
    assert hers.load_current_text() == "Before her daemon ran."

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

    for change in ("revision = revision + 1", "token = token + 1000000"):
        page.go(LIST)
        page.go(FORM)
        site.query(f"UPDATE news_article SET {change}")
        for _ in range(2):
            page.write("Only the server can refuse this.")
            page.save()
            page.sees(".errorlist", "This form is outdated")
        site.has("Corrected.")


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
    page.write("Editable again.")
    assert page.text() == "Editable again." and not page.errors, page.errors


if __name__ == "__main__":
    main({scenario.__name__: scenario for scenario in (handover, old_pages, posts, editors)})
