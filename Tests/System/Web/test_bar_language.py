"""<byline-lock> in pages of several languages."""

from forms import ARTICLE, FORM, Admin, Site, needs_form_tools, start_daemon
from seats import BAR


@needs_form_tools
def test_the_bar_follows_the_pages_language(ada, grace):
    def set_language(tag):
        page.run("(tag) => { document.documentElement.lang = tag; }", tag)

    Site(ada, grace)
    page = Admin.signed_in(ada)
    grace.byline("claim", ARTICLE)
    ada.sees("Grace", article=ARTICLE)
    page.go(FORM)
    for tag, text, button in (
        ("es", "Grace está editando este artículo.", "Pedir"),
        ("tlh", "Grace is editing this article.", "Ask"),
        ("de-AT", "Grace bearbeitet diesen Artikel.", "Anfragen"),
    ):
        set_language(tag)
        page.sees(f"{BAR} p", text)
        page.sees(f"{BAR} [data-verb=ask]", button)
    ada.stop_daemon()
    page.sees(f"{BAR} p", "Byline läuft nicht")
    set_language("es")
    start_daemon(ada)
    page.sees(f"{BAR} [data-verb=ask]", "Pedir")
