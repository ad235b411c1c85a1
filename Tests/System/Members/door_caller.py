"""A caller at Ada's door, written from Protocol.md. It runs in the other host: door_caller.py ACT IDENTITY"""

import contextlib
import hashlib
import os
import socket
import ssl
import sys
import threading
import time


def fields(*values):
    return b"".join(bytes([len(value)]) + value for value in values)


def key_in(certificate):
    return certificate.partition(bytes.fromhex("06032b6570032100"))[2][:32]


class Caller:
    def __init__(self, identity, protocol="byline-pair/1"):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        context.load_cert_chain(f"{identity}.pem", f"{identity}.key")
        context.set_alpn_protocols([protocol])
        self.link = context.wrap_socket(socket.create_connection(("10.77.0.1", 7947), 20))
        self.reader = self.link.makefile("rb")
        with open(f"{identity}.pem") as own:
            self.keys = key_in(self.link.getpeercert(True)), key_in(ssl.PEM_cert_to_DER_cert(own.read()))

    def send(self, frame):
        self.link.sendall(len(frame).to_bytes(4, "big") + frame)

    def receive(self):
        return self.reader.read(int.from_bytes(self.reader.read(4), "big"))

    def digits(self):
        greeting, nonce, names = self.receive()[1:], os.urandom(32), fields(b"Eve", b"<b>pi</b>")
        commitment = hashlib.sha256(fields(b"byline pairing commitment", *self.keys, nonce) + names)
        self.send(b"\2" + fields(commitment.digest()))
        content = fields(b"byline pairing digits", *self.keys, self.receive()[2:], nonce) + greeting + names
        self.send(b"\4" + fields(nonce) + names)
        return f"{int.from_bytes(hashlib.sha256(content).digest()[:8], 'big') % 10**6:06}"


def call(act, identity):
    if act == "digits":
        caller = Caller(identity)
        print(caller.digits(), file=sys.stderr, flush=True)
        assert caller.receive() == b"\5"
    elif act == "flood":
        def flood(frames):
            for _ in range(150):
                with contextlib.suppress(OSError):
                    callers.append(Caller(identity))
                    for frame in frames:
                        callers[-1].send(frame)
                time.sleep(0.1)

        callers = []
        for frames in ([], [b"\6"] * 100, [bytes(100_000)]):
            threading.Thread(target=flood, args=[frames]).start()
        end = time.monotonic() + 25
        while len(callers) <= 8:
            assert time.monotonic() < end, "there are no more callers than strangers' links"
            time.sleep(0.05)
        print("flooding", file=sys.stderr, flush=True)
    else:
        caller = Caller(identity, act)
        print(caller.link.selected_alpn_protocol(), caller.receive())


call(*sys.argv[1:])
