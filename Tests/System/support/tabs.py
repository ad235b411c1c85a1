"""A page's requests, sent as a browser sends them: to the board's port, with a token and an origin."""

import http.client
import json
from urllib.parse import quote, urlsplit


def on_lock(article, verb):
    return f"locks/{quote(article, safe='')}/{verb}"


class Browser:
    """It is signed in to a machine on loopback."""

    def __init__(self, machine):
        link = urlsplit(machine.byline("board")["url"])
        self.host, self.port, self.token = link.netloc, link.port, None
        self.token = self.post("board/token", code=link.fragment.removeprefix("code="))["token"]

    def send(self, method, resource, body):
        headers = {"Content-Type": "application/json", "Host": self.host, "Origin": f"http://{self.host}"}
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        # Only browsers resolve the names below localhost.
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        connection.request(method, f"/v1/{resource}", json.dumps(body), headers)
        response = connection.getresponse()
        assert response.status < 300, (resource, response.read())
        return response

    def post(self, resource, **body):
        return json.load(self.send("POST", resource, body))


class Tab:
    """A session in which an article is claimed."""

    def __init__(self, browser, article):
        self.article, self.session, self.claim = article, None, None
        self.connect(browser)

    def connect(self, browser):
        """Also returns to the session, as after a reload or a restart of the daemon."""
        self.browser, self.stream = browser, browser.send("POST", "sessions", {"session": self.session})
        event = next(line for line in self.stream if line.startswith(b"data:"))
        self.session = json.loads(event[5:])["session"]
        answer = browser.post(on_lock(self.article, "claim"), session=self.session, resume=self.claim)
        self.claim = answer["lock"]["claim"]

    def close(self):
        self.browser.send("DELETE", f"sessions/{self.session}", {}).close()
        self.stream.close()
