"""A guest's browser, played by curl on a host without Byline."""

import collections
import json

from kit import eventually

# The status is 0 if no answer has come.
Answer = collections.namedtuple("Answer", "status body")


class CurlGuest:
    def __init__(self, machine, url, token="", trust=("--insecure",)):
        """`trust` has the options with which curl trusts the gateway."""
        self.machine, self.url, self.token, self.trust = machine, url, token, trust

    @classmethod
    def redeem(cls, machine, link, **options):
        """Signs in with the link that `byline seats add` or `link` has printed as JSON."""
        guest = cls(machine, link["url"].split("/#")[0], **options)
        answer = guest.send("POST", "/v1/board/token", {"code": link["code"]})
        guest.token = json.loads(answer.body).get("token", "")
        return guest

    @classmethod
    def add(cls, host, name, machine, **options):
        """Gives her a seat on the host, and signs her in on the machine."""
        return cls.redeem(machine, host.byline("seats", "add", name), **options)

    def send(self, method, path, body="{}", headers=()):
        """The body is a text, or a value to encode as JSON."""
        options = ["--request", method, "--max-time", "20", "--write-out", "%{http_code}"]
        if method == "POST":
            options += ["--json", body if isinstance(body, str) else json.dumps(body)]
        for header in headers:
            options += ["--header", header]
        output = self.machine.attempt(*self.curl(path), *options).stdout
        return Answer(int(output[-3:] or 0), output[:-3])

    def claim(self, article):
        return self.send("POST", f"/v1/locks/{article}/claim")

    def watch(self):
        """Opens the event stream, as a page does, and returns it once its snapshot has arrived."""
        stream = self.machine.begin(*self.curl("/v1/events"), "--no-buffer")
        eventually("the guest has a snapshot", lambda: "event: snapshot" in stream.stdout, 20)
        return stream

    def curl(self, path):
        credential = f"Authorization: Bearer {self.token}"
        return ["curl", "--silent", "--globoff", "--header", credential, self.url + path, *self.trust]
