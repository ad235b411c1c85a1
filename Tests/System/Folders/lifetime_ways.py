"""The rows of test_lifetimes.py: the ways in which Ada gets a lock.

Each way is a generator that yields once, before the step that gives Ada the lock. The daemon may restart
there, for example while Ada waits in line.
"""

from kit import eventually
from tabs import Browser, Tab, on_lock


def grace_claims(ada, grace, article, *options):
    grace.byline("claim", article, *options)
    ada.sees("Grace", article=article)


def sees_in_line(grace, article):
    eventually(f"Ada waits for {article}", lambda: grace.line(article) == ["Ada"])


def own_claim(ada, grace, article):
    """The article stays free until the program opens it."""
    yield


def take(ada, grace, article):
    grace_claims(ada, grace, article)
    yield
    ada.byline("take", article, "--yes")


def take_on_an_old_board(ada, grace, article):
    grace_claims(ada, grace, article)
    yield
    Browser(ada).post(on_lock(article, "take"), confirmed=True, untilPageCloses=True)


def ask(ada, grace, article, *options):
    grace_claims(ada, grace, article, *options)
    ada.byline("ask", article, "--within", "1h")
    sees_in_line(grace, article)
    yield
    grace.byline("answer", article, "--give")


def ask_and_wait(ada, grace, article):
    grace_claims(ada, grace, article)
    asking = ada.background("ask", article, "--within", "1h", "--wait")
    sees_in_line(grace, article)
    yield
    grace.byline("answer", article, "--give")
    assert asking.end(60).returncode == 0


def wait(ada, grace, article, *options, **fields):
    grace_claims(ada, grace, article, *options)
    ada.post(on_lock(article, "wait"), **fields)
    sees_in_line(grace, article)
    yield
    grace.byline(*(("give", article, "Ada") if options else ("release", article)))


def give(ada, grace, article, *options):
    grace_claims(ada, grace, article, *options)
    yield
    grace.byline("give", article, "Ada")


def claim(ada, grace, article, *options):
    yield
    ada.byline("claim", article, *options)


def claim_and_wait(ada, grace, article):
    grace_claims(ada, grace, article)
    waiting = ada.background("claim", article, "--wait")
    sees_in_line(grace, article)
    yield
    grace.byline("release", article)
    assert waiting.end(60).returncode == 0


def then(first, *command):
    def way(ada, grace, article):
        yield from first(ada, grace, article)
        ada.byline(*command, article)

    return way


def reserved(way):
    return lambda ada, grace, article: way(ada, grace, article, "--reserve")


def lose(ada, grace, article):
    grace.sees("Ada", article=article)
    grace.byline("take", article, "--yes")
    ada.sees("Grace", article=article)


def undo_after(first):
    def way(ada, grace, article):
        list(first(ada, grace, article))
        lose(ada, grace, article)
        yield
        ada.byline("undo", article)

    return way


def undo_after_a_tab(ada, grace, article):
    tab = Tab(Browser(ada), article)
    lose(ada, grace, article)
    tab.close()
    yield
    ada.byline("undo", article)


WAYS = {
    "the program's claim": own_claim,
    "take": take,
    "take, untilPageCloses": take_on_an_old_board,
    "ask": ask,
    "ask --wait": ask_and_wait,
    "API wait": wait,
    "give": give,
    "claim": claim,
    "claim --wait": claim_and_wait,
    "API wait, lasting": lambda *arguments: wait(*arguments, lasting=True),
    "take, then claim": then(take, "claim"),
    "claim, then take": then(claim, "take"),
    "reserve": reserved(claim),
    "reserved, give": reserved(give),
    "reserved, ask, give": reserved(ask),
    "reserved, wait, give": reserved(wait),
    "undo after a program": undo_after_a_tab,
    "undo after take": undo_after(take),
    "undo after claim": undo_after(claim),
    "undo after reserve": undo_after(reserved(claim)),
}
