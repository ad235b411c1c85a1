"""A client of `byline lsp` and `byline mcp`."""

import json
import queue
import subprocess
import threading


class Peer:
    """A JSON-RPC client of a server on standard input and output. Any other output fails the test."""

    def __init__(self, machine, *arguments):
        self.has_headers = arguments[0] == "lsp"
        self.process = machine.start(*arguments, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.responses, self.notifications, self.count = queue.Queue(), [], 0
        threading.Thread(target=self.read, daemon=True).start()

    def read(self):
        stream = self.process.stdout
        while line := stream.readline():
            if self.has_headers:
                assert line.startswith(b"Content-Length: ") and stream.readline() == b"\r\n", line
                line = stream.read(int(line[16:]))
            message = json.loads(line)
            batch = message if isinstance(message, list) else [message]
            assert all(one["jsonrpc"] == "2.0" for one in batch)
            if "method" in message:
                self.notifications.append(message)
            else:
                self.responses.put(message)

    def write(self, data):
        self.process.stdin.write(data)
        self.process.stdin.flush()

    def send_bytes(self, body):
        self.write(b"Content-Length: %d\r\n\r\n%s" % (len(body), body) if self.has_headers else body + b"\n")

    def notify(self, method, params=None, **fields):
        message = {"jsonrpc": "2.0", "method": method, "params": params, **fields}
        self.send_bytes(json.dumps(message).encode())

    def response(self):
        return self.responses.get(timeout=30)

    def request(self, method, params=None):
        self.count += 1
        self.notify(method, params, id=self.count)
        response = self.response()
        assert response["id"] == self.count, response
        return response

    def error_for(self, body):
        self.send_bytes(body)
        return self.response()["error"]["code"]

    def rejects_garbage(self, limit):
        assert self.error_for(b"{not json") == -32700
        assert self.error_for(b'"\xff\xfe"') in (-32700, -32600)
        assert self.error_for(b"[" * 100_000) == -32700
        for body in (b"[]", b"7", b"null", b"{}", b'{"jsonrpc": "1.0", "id": 1, "method": "ping"}',
                     b'{"jsonrpc": "2.0", "id": {}, "method": "ping"}', b" " * limit + b"{}"):
            assert self.error_for(body) == -32600, body[:40]
        assert self.request("no/such/method")["error"]["code"] == -32601
