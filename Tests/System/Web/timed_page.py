"""A browser for the tests that limit how long a page may take."""

from page import Page


class TimedPage(Page):
    @classmethod
    def at(cls, host, url, profile="browser"):
        """Returns once the page has loaded. From then on, a wait may take ten seconds."""
        page = cls("about:blank", host.launcher(), host.scratch / profile)
        page.go(url)
        page.seconds = 10
        return page

    def shows(self, selector, *parts, seconds=None):
        """Unlike `sees`, it reads only the first such element."""
        def probe():
            text = self.inner_text(selector)
            return all(part in text for part in parts)

        self.until(f"{selector} shows {parts}", probe, seconds)

    def has(self, selector, number=1, seconds=None):
        self.until(f"there are {number} of {selector}", lambda: self.number_of(selector) == number, seconds)


def board_link(host):
    return host.output("board", "--print").split()[-1]
