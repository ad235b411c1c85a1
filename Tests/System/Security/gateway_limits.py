"""usage: gateway_limits.py ADDRESS CODE FINGERPRINT

Exceeds each limit of a gateway from one address, while a guest works from another.
"""

import hashlib
import http.client
import json
import socket
import ssl
import sys

from kit import eventually

ADDRESS, CODE, FINGERPRINT = sys.argv[1:]
GATEWAY = (ADDRESS, 7958)
GREEDY, GUEST = "10.77.0.3", "10.77.0.99"
TLS = ssl.create_default_context()
TLS.check_hostname, TLS.verify_mode = False, ssl.CERT_NONE


def connect(source):
    connection = http.client.HTTPSConnection(*GATEWAY, context=TLS, timeout=30, source_address=(source, 0))
    connection.connect()
    return connection


def post(source, path, body, token=""):
    connection = connect(source)
    headers = {"Content-Type": "application/json", "Authorization": f"Bearer {token}"}
    connection.request("POST", path, json.dumps(body), headers)
    response = connection.getresponse()
    answer = response.status, json.load(response)
    connection.close()
    return answer


def is_closed(connection):
    connection.setblocking(False)
    try:
        return connection.recv(1) == b""
    except (BlockingIOError, ssl.SSLWantReadError):
        return False
    except OSError:
        return True


def check_fingerprint():
    connection = connect(GUEST)
    shown = hashlib.sha256(connection.sock.getpeercert(binary_form=True)).digest().hex(":").upper()
    assert shown == FINGERPRINT, shown
    connection.close()


def sign_in():
    statuses = [post(GREEDY, "/v1/board/token", {"code": "guess"})[0] for _ in range(21)]
    # A period may end in between.
    assert statuses[0] == 401 and 429 in statuses, statuses
    status, answer = post(GUEST, "/v1/board/token", {"code": CODE})
    assert status == 200, answer
    assert post(GUEST, "/v1/board/token", {"code": CODE})[0] == 401, "a link works once"
    return answer["token"]


def flood_and_trickle(token):
    slow = connect(GREEDY).sock
    slow.sendall(b"GET / HTTP/1.1\r\nHost: x\r\nX-Slow: ")
    silent = [socket.create_connection(GATEWAY, source_address=(GREEDY, 0)) for _ in range(500)]
    eventually("the surplus is refused", lambda: sum(not is_closed(one) for one in silent) < 32, 8)
    assert post(GUEST, "/v1/locks/lead/claim", {}, token)[0] == 200

    def trickle():
        if is_closed(slow):
            return True
        slow.send(b"x")
        return False

    eventually("a slow request ends", trickle, 30)
    eventually("silent connections end", lambda: all(map(is_closed, silent)), 30)


def open_streams(token):
    statuses, kept = [], []
    for source in [GREEDY, GUEST] * 17:
        kept.append(connect(source))
        kept[-1].request("GET", "/v1/events", headers={"Authorization": f"Bearer {token}"})
        kept.append(kept[-1].getresponse())
        statuses.append(kept[-1].status)
    assert statuses == [200] * 32 + [429] * 2, statuses
    for one in kept:
        one.close()
    eventually("there is room again", lambda: post(GUEST, "/v1/locks/lead/check", {}, token)[0] == 200, 10)


check_fingerprint()
TOKEN = sign_in()
assert post(GUEST, "/v1/locks/lead/claim", {"note": "x" * 70_000}, TOKEN)[0] == 413
flood_and_trickle(TOKEN)
open_streams(TOKEN)
