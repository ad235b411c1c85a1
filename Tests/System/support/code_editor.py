"""A client of `byline lsp` that sends exactly what each test needs."""

from kit import eventually
from peer import Peer


class Editor(Peer):
    def __init__(self, machine, process_id=None):
        super().__init__(machine, "lsp")
        self.path, self.version = machine.story, 0
        assert self.request("textDocument/codeAction", {})["error"]["code"] == -32002
        assert "capabilities" in self.request("initialize", {"processId": process_id})["result"]
        self.notify("initialized", {})

    def document(self, method, item=None, **params):
        self.version += 1
        item = {"uri": self.path.as_uri(), "version": self.version, **(item or {})}
        self.notify(f"textDocument/{method}", {"textDocument": item, **params})

    def open(self):
        self.document("didOpen", {"text": self.path.read_bytes().decode()})
        return self

    def type(self, text, replacing=0):
        span = {"start": {"line": 0, "character": 0}, "end": {"line": 0, "character": replacing}}
        self.document("didChange", contentChanges=[{"range": span, "text": text}])

    def save(self, text):
        self.path.write_text(text)
        self.document("didSave")

    def reload(self):
        self.document("didChange", contentChanges=[{"text": self.path.read_text()}])

    def sent(self, method):
        return [message["params"] for message in self.notifications if message["method"] == method]

    def diagnostics(self):
        published = self.sent("textDocument/publishDiagnostics")
        return {one["code"]: one for one in published[-1]["diagnostics"]} if published else {}

    def shows(self, code, text=""):
        def probe():
            found = self.diagnostics().get(code)
            return found and text in found["message"] and found

        try:
            return eventually(f"the diagnostic {code}: {text}", probe)
        except AssertionError:
            print(self.notifications)
            raise

    def shows_nothing(self):
        eventually("there is no diagnostic", lambda: not self.diagnostics())

    def messages(self, text):
        return [one for one in self.sent("window/showMessage") if text in one["message"]]

    def action(self, title):
        def offered():
            params = {"textDocument": {"uri": self.path.as_uri()}}
            actions = self.request("textDocument/codeAction", params)["result"]
            return next((one for one in actions if one["title"].startswith(title)), None)

        return eventually(title, offered)

    def execute(self, action):
        assert self.request("workspace/executeCommand", action)["result"] is None

    def act(self, title):
        self.execute(self.action(title))

    def quit(self):
        assert self.request("shutdown")["result"] is None
        self.notify("exit")
        assert self.process.wait(20) == 0
