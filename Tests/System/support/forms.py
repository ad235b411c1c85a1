"""Django's admin with the recipe in cms/django, and a browser for pages with a <byline-lock>."""

import contextlib
import shutil
import sqlite3
import subprocess

from kit import ROOT, eventually, start
from page import OPTIONS, Page
from seats import BAR, CMS
from tools import needs

needs_form_tools = needs("chromium", ".build/django/packages", "/usr/share/javascript/codemirror")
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

    def back(self):
        with self.leaving():
            self.run("() => history.back()")

    def is_in(self, state):
        self.sees(f"byline-lock[state={state}]")

    def cannot_submit(self):
        # The browser builds a form's data as the first step of sending it.
        self.run("() => addEventListener('formdata', () => { globalThis.wasSent = true; })")
        self.run("() => { globalThis.wasSent = false; }")
        self.key("Control+s")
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
        self.key("Control+a")
        self.paste(text)

    def try_to_type(self):
        self.call("Input.imeSetComposition", text="^", selectionStart=1, selectionEnd=1)
        self.paste("ê")
        self.key("Enter")
        for letter in "zx":
            self.key(f"Control+{letter}")

    def copies_all(self, selector, text):
        self.click(selector)
        self.key("Control+a")
        self.try_to_type()
        self.key("Control+c")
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
