"""What carries a claim to colleagues: Byline, and what a newsroom could run instead."""

import base64
import http.client
import json
import socket
import time

from newsroom import begin, found, inside, wait


class Contestant:
    """`claimant` and `subscriber` give a host's connections; by default to a server in host 1."""

    name = ""
    port = 0
    # What stands in the answer to a claim.
    answer = b""
    # Whether the claimant is waited for, too.
    tells_author = False
    # The host of its server.
    server = 1
    # A method that returns the request to release a claim, if it has one.
    release = None

    def start(self, hosts):
        """Starts it, and gives its processes."""
        raise NotImplementedError

    def connect(self, number, host=None):
        def make():
            connection = socket.create_connection((host or f"10.77.0.{self.server}", self.port), timeout=5)
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            return connection
        return inside(number, make)

    def claimant(self, number):
        return self.connect(number)

    def subscriber(self, number):
        return self.connect(number)

    def request(self, name):
        raise NotImplementedError

    def tells(self, heard, name):
        """Whether what a subscriber heard tells of the claim."""
        return name in heard

    def tells_release(self, heard, name):
        return name in heard

    def is_up(self):
        try:
            self.connect(1).close()
            return True
        except OSError:
            return False

    def serve(self, *command):
        process = begin(self.server, *command)
        wait(f"{self.name} answers", self.is_up)
        return [process]


class Byline(Contestant):
    """Each editor asks the own daemon, and is told by it."""

    name = "Byline"
    answer = b'"outcome"'

    def __init__(self, policy="advisory"):
        self.policy = policy
        self.daemons = []
        if policy == "quorum":
            self.name = "Byline, quorum"
            self.tells_author = True

    def start(self, hosts):
        self.daemons = found(hosts, self.policy)
        return [daemon.process for daemon in self.daemons]

    def connect(self, number, host=None):
        connection = socket.socket(socket.AF_UNIX)
        connection.connect(self.daemons[number - 1].socket)
        return connection

    def subscriber(self, number):
        connection = self.connect(number)
        connection.sendall(b"GET /v1/events HTTP/1.1\r\nHost: localhost\r\n\r\n")
        return connection

    def request(self, name, verb=b"claim"):
        return (b"POST /v1/locks/" + name + b"/" + verb + b" HTTP/1.1\r\nHost: localhost\r\n"
                b"Content-Type: application/json\r\nContent-Length: 2\r\n\r\n{}")

    def release(self, name):
        return self.request(name, b"release")

    def tells(self, heard, name, event=b"event: claimed"):
        # Under quorum a claim is told of twice: it counts once a majority has it.
        return any(event in one and name in one for one in heard.split(b"\n\n"))

    def tells_release(self, heard, name):
        return self.tells(heard, name, b"event: released")


class Redis(Contestant):
    name = "Redis"
    port = 6379
    # The number of subscribers that PUBLISH returns, after the reply to SET or DEL.
    answer = b"\r\n:"

    def __init__(self, server=1):
        self.server = server

    def start(self, hosts):
        return self.serve("redis-server", "--bind", "0.0.0.0", "--protected-mode", "no", "--save", "",
                          "--port", str(self.port))

    def subscriber(self, number):
        connection = self.connect(number)
        connection.sendall(b"SUBSCRIBE claims\r\n")
        return connection

    def request(self, name):
        return b"SET " + name + b" 1 NX PX 600000\r\nPUBLISH claims " + name + b"\r\n"

    def release(self, name):
        return b"DEL " + name + b"\r\nPUBLISH claims " + name + b"\r\n"


class Serf(Contestant):
    """Gossip without a server, as Byline's; its events carry no locks."""

    name = "Serf"
    port = 7373
    answer = b"Error"

    def start(self, hosts):
        agents = [begin(number, "serf", "agent", f"-node=host-{number}", f"-bind=10.77.0.{number}",
                        *([] if number == 1 else ["-retry-join=10.77.0.1", "-retry-interval=1s"]))
                  for number in range(1, hosts + 1)]
        for number in range(1, hosts + 1):
            wait("Serf answers", lambda: self.is_up_on(number))
        time.sleep(5)
        return agents

    def is_up_on(self, number):
        try:
            self.connect(number).close()
            return True
        except OSError:
            return False

    def connect(self, number, host="127.0.0.1"):
        connection = super().connect(number, "127.0.0.1")
        connection.sendall(self.pack("handshake", Version=1))
        connection.recv(4096)
        return connection

    def subscriber(self, number):
        connection = self.connect(number)
        connection.sendall(self.pack("stream", Type="user"))
        return connection

    def request(self, name):
        return self.pack("event", Name=name.decode(), Payload=b"", Coalesce=False)

    @staticmethod
    def pack(command, **body):
        import msgpack
        return msgpack.packb({"Command": command, "Seq": 1}) + msgpack.packb(body)


class Etcd(Contestant):
    """A lock that a majority of three servers has on disk; nobody is told of it."""

    name = "etcd, 3 nodes"
    port = 2379
    answer = b'"key"'

    def start(self, hosts):
        all_nodes = ",".join(f"n{number}=http://10.77.0.{number}:2380" for number in (1, 2, 3))
        nodes = [begin(number, "sh", "-c", 'exec etcd --data-dir "$(mktemp -d)" "$@"', "etcd",
                       "--name", f"n{number}", "--initial-cluster", all_nodes,
                       "--initial-advertise-peer-urls", f"http://10.77.0.{number}:2380",
                       "--listen-peer-urls", f"http://10.77.0.{number}:2380",
                       "--listen-client-urls", "http://0.0.0.0:2379",
                       "--advertise-client-urls", f"http://10.77.0.{number}:2379")
                 for number in (1, 2, 3)]
        wait("etcd answers", self.is_up)
        time.sleep(3)
        connection = http.client.HTTPConnection("10.77.0.1", self.port)
        connection.sock = self.connect(1)
        connection.request("POST", "/v3/lease/grant", json.dumps({"TTL": 3600}))
        self.lease = json.load(connection.getresponse())["ID"]
        return nodes

    def subscriber(self, number):
        return None

    def request(self, name):
        body = json.dumps({"name": base64.b64encode(name).decode(), "lease": self.lease}).encode()
        return (b"POST /v3/lock/lock HTTP/1.1\r\nHost: etcd\r\nContent-Length: %d\r\n\r\n" % len(body)) + body
