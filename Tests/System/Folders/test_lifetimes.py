"""What becomes of Ada's lock when an article is closed, for each way to get it and each program."""

import re
import time

import kit
import pytest
from harness import steadily
from kit import NotYet, eventually
from lifetime_programs import PROGRAMS
from lifetime_ways import WAYS
from tools import needs

pytestmark = needs("vim")

# ends    the lock ends when the last program closes the article
# early   it ends while a program has the article open
# stays   it stays, and is not reserved
# resvd   it stays reserved
# denied  the program is refused, and the lock remains as it was
# stays*  it stays, but ends if the daemon has restarted just before Ada got it
TABLE = """
how Ada gets the lock  page    vim     lsp reads  lsp types  edit    agent   lsp, vim  vim, lsp
the program's claim    ends    ends    ends       ends       ends    ends    ends      ends
take                   ends    ends    ends       ends       ends    denied  ends      ends
take, untilPageCloses  ends    ends    ends       ends       ends    denied  ends      ends
ask                    ends    ends    ends       ends       ends    denied  ends      ends
ask --wait             ends    ends    ends       ends       ends    denied  ends      ends
API wait               ends    ends    ends       ends       ends    denied  ends      ends
give                   ends    ends    ends       ends       ends    denied  ends      ends
claim                  stays   stays   stays      stays      stays   denied  stays     stays
claim --wait           stays   stays   stays      stays      stays   denied  stays     stays
API wait, lasting      stays*  stays*  stays*     stays*     stays*  denied  stays*    stays*
take, then claim       stays   stays   stays      stays      stays   denied  stays     stays
claim, then take       stays   stays   stays      stays      stays   denied  stays     stays
reserve                resvd   resvd   resvd      resvd      resvd   denied  resvd     resvd
reserved, give         resvd   resvd   resvd      resvd      resvd   denied  resvd     resvd
reserved, ask, give    ends    ends    ends       ends       ends    denied  ends      ends
reserved, wait, give   ends    ends    ends       ends       ends    denied  ends      ends
undo after a program   ends    ends    ends       ends       ends    denied  ends      ends
undo after take        ends    ends    ends       ends       ends    denied  ends      ends
undo after claim       stays*  stays*  stays*     stays*     stays*  denied  stays*    stays*
undo after reserve     resvd   resvd   resvd      resvd      resvd   denied  resvd     resvd
"""
# How long a wrong change of a lock gets to show itself. The watcher needs a second to believe a closing.
SETTLING_SECONDS = 3


def expected_results(column, restarts):
    header, *rows = (re.split("  +", line) for line in TABLE.strip().splitlines())
    assert header[1:] == list(PROGRAMS) and [row[0] for row in rows] == list(WAYS)
    starred = "ends" if restarts else "stays"
    return {row[0]: row[header.index(column)].replace("stays*", starred) for row in rows}


class Newsroom:
    """Has an article for each way, so that a column's cells share their waits."""

    def __init__(self, loopback, has_files, restarts):
        # Ada's daemon joins, so it finds Grace's again after a restart.
        self.grace, self.ada = loopback.newsroom("Grace", "Ada")
        self.has_files, self.restarts = has_files, restarts
        self.articles = {way: self.create(f"story-{number}") for number, way in enumerate(WAYS)}
        self.ada.watch_folder()

    def create(self, name):
        if not self.has_files:
            return name
        (self.ada.folder / f"{name}.md").write_text("First draft.\n")
        return f"Articles/{name}.md"

    def open(self, kind):
        """The program also opens a last article of its own, whose lock shows how far it has come."""
        program = kind(self.ada, [*self.articles.values(), self.create(f"last-{kind.__name__}")])
        eventually("the program has opened all", lambda: self.ada.lock(program.articles[-1]))
        time.sleep(SETTLING_SECONDS)
        return program

    def close(self, program):
        program.close()
        self.ada.sees_free(program.articles[-1])

    def may_restart(self, *programs):
        if not self.restarts:
            return
        self.ada.stop_daemon()
        self.ada.start_daemon()
        kit.meet(self.ada, self.grace)
        for program in programs:
            program.reconnect()
        eventually("the watcher is back", lambda: self.ada.get("folders")["folders"])
        # Nothing shows that a waiting command or a language server has reconnected.
        time.sleep(SETTLING_SECONDS)

    def get_locks(self):
        ways = [WAYS[way](self.ada, self.grace, article) for way, article in self.articles.items()]
        for way in ways:
            next(way)
        self.may_restart()
        for way in ways:
            list(way)
        for article in list(self.articles.values())[1:]:
            self.ada.sees("Ada", article=article)

    def states(self):
        """The claim of each held article, and whether it is reserved."""
        return {one["article"]: (one["claim"], one.get("reserved", False)) for one in self.ada.get("locks")}


def result(first, while_open, last, is_refused):
    """The first three are states of one lock, or None if the article was free."""
    if not while_open or first and while_open[0] != first[0]:
        return "early"
    if not last:
        return "ends"
    if is_refused and last == first:
        return "denied"
    return "resvd" if last[1] else "stays"


@pytest.mark.parametrize("restarts", [False, True], ids=["running", "restarting"])
@pytest.mark.parametrize("column", PROGRAMS)
def test_closing_an_article_ends_or_keeps_its_lock_as_the_table_says(loopback, monkeypatch, column, restarts):
    monkeypatch.setattr(kit, "patience_seconds", 60)
    newsroom = Newsroom(loopback, has_files=column != "page", restarts=restarts)
    newsroom.get_locks()
    first = newsroom.states()
    newsroom.may_restart()

    programs = [newsroom.open(kind) for kind in PROGRAMS[column]]
    newsroom.may_restart(*programs)
    for program in programs[1:]:
        newsroom.close(program)
        time.sleep(SETTLING_SECONDS)
    while_open = newsroom.states()
    newsroom.close(programs[0])

    def is_as_expected():
        last = newsroom.states()
        results = {
            way: result(first.get(one), while_open.get(one), last.get(one), one in programs[0].refused)
            for way, one in newsroom.articles.items()}
        if unexpected := dict(results.items() - expected_results(column, restarts).items()):
            raise NotYet(f"unexpected: {unexpected}")
        return True

    eventually("the locks are as the table says", is_as_expected, 10)
    steadily("they remain so", is_as_expected, SETTLING_SECONDS)
