"""The columns of test_lifetimes.py: programs that open many articles at once, and close them."""

import subprocess

from code_editor import Editor
from kit import eventually, start
from tabs import Browser, Tab


class Program:
    """Making one opens the articles."""

    def __init__(self, machine, articles):
        self.machine, self.articles, self.refused = machine, articles, set()
        self.open()

    def path(self, article):
        return self.machine.folder.parent / article

    def reconnect(self):
        """Follows a restart of the daemon. Most programs reconnect by themselves."""


class Page(Program):
    def open(self):
        browser = Browser(self.machine)
        self.tabs = [Tab(browser, article) for article in self.articles]

    def reconnect(self):
        # On loopback, the board has another port after a restart.
        browser = Browser(self.machine)
        for tab in self.tabs:
            tab.connect(browser)

    def close(self):
        for tab in self.tabs:
            tab.close()


class Vim(Program):
    """Only the watcher knows of it."""

    def open(self):
        self.processes = [self.start(self.path(article)) for article in self.articles]

    def start(self, path):
        swap = path.with_name(f".{path.name}.swp")
        eventually("the marker of Grace's lock is gone", lambda: not swap.exists())
        command = ["vim", "-u", "NONE", "-N", "-i", "NONE", "--not-a-term", path]
        process = start(
            command, env=self.machine.environment, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL)
        eventually("Vim has made its marker", swap.exists)
        return process

    def close(self):
        for process in self.processes:
            process.communicate(b":q\n", 60)


class Reader(Program):
    """`byline lsp`. Ada types only in a free article, which the server would not claim otherwise."""

    def open(self):
        self.editor = Editor(self.machine)
        for article in self.articles:
            self.editor.path = self.path(article)
            self.editor.open()
            if self.types_in(article):
                self.editor.type("New ")
                self.machine.sees("Ada", "unsaved", article=article)

    def types_in(self, article):
        return not self.machine.lock(article)

    def close(self):
        for article in self.articles:
            self.editor.path = self.path(article)
            self.editor.document("didClose")


class Writer(Reader):
    """`byline lsp`, with unsaved text in every article."""

    def types_in(self, article):
        return True


class Edit(Program):
    def open(self):
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        command = "--", "sh", "-c", "echo begun; cat"
        self.processes = [self.machine.start("edit", one, *command, **pipes) for one in self.articles]
        for process in self.processes:
            assert process.stdout.readline() == b"begun\n"

    def close(self):
        for process in self.processes:
            process.communicate(timeout=60)
            assert process.returncode == 0


class Agent(Program):
    """A script that claims and releases, and does not stop at a refusal."""

    def run(self, verb, article):
        status = self.machine.attempt("env", "BYLINE_AGENT=linter", "byline", verb, article).returncode
        assert status in (0, 3), (verb, article, status)
        return status

    def open(self):
        self.refused = {article for article in self.articles if self.run("claim", article)}

    def close(self):
        for article in self.articles:
            assert bool(self.run("release", article)) == (article in self.refused), article


# A column's programs open in this order, and close in the opposite one.
PROGRAMS = {
    "page": [Page],
    "vim": [Vim],
    "lsp reads": [Reader],
    "lsp types": [Writer],
    "edit": [Edit],
    "agent": [Agent],
    "lsp, vim": [Writer, Vim],
    "vim, lsp": [Vim, Writer],
}
