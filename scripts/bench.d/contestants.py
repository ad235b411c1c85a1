"""What carries a claim to colleagues: Byline, and what a newsroom could run instead."""

import http.client
import os
import socket
import ssl
import time
from subprocess import Popen, run

import rpc
from newsroom import ROOT, begin, found, inside, on, wait


def certificate(number: int, name: str) -> str:
    """Writes a key and its self-signed certificate into one file of a host, and returns the path."""
    pem = on(number, "printenv", "XDG_STATE_HOME") + f"/{name}.pem"
    # Zenoh refuses a peer whose certificate is an authority's.
    run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", f"/CN={name}",
         "-addext", "basicConstraints=CA:FALSE", "-keyout", pem, "-out", pem], check=True, capture_output=True)
    return pem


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
    """A server on the host after the editors' last, with TLS. It keeps its locks only in memory."""

    name = "Redis"
    port = 6379
    answer = b":1\r\n"
    # Each publishes only if it has changed the lock, and needs one round trip.
    CLAIM = (b"if not redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', 600000) then return 0 end "
             b"redis.call('PUBLISH', 'claims', KEYS[1]) return 1")
    RELEASE = (b"if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end "
               b"redis.call('DEL', KEYS[1]) redis.call('PUBLISH', 'claims', KEYS[1]) return 1")

    def start(self, hosts: int) -> list[Popen]:
        self.server = hosts + 1
        pem = certificate(self.server, "redis")
        self.tls = ssl.create_default_context(cafile=pem)
        process = begin(self.server, "redis-server", "--protected-mode", "no", "--save", "", "--port", "0",
                        "--tls-port", str(self.port), "--tls-cert-file", pem, "--tls-key-file", pem,
                        "--tls-auth-clients", "no")
        wait("Redis answers", self.is_up)
        self.digests = {}
        with self.connect(1) as connection:
            for script in (self.CLAIM, self.RELEASE):
                connection.sendall(b'SCRIPT LOAD "%s"\r\n' % script)
                self.digests[script] = connection.recv(4096).split()[1]
        return [process]

    def connect(self, number: int) -> socket.socket:
        return self.tls.wrap_socket(super().connect(number), server_hostname="redis")

    def subscriber(self, number):
        connection = self.connect(number)
        connection.sendall(b"SUBSCRIBE claims\r\n")
        return connection

    def request(self, name: bytes, script: bytes = CLAIM) -> bytes:
        return b"EVALSHA %s 1 %s holder\r\n" % (self.digests[script], name)

    def release(self, name: bytes) -> bytes:
        return self.request(name, self.RELEASE)


class Zenoh(Contestant):
    """A peer on each editor's machine, which is asked through Unix sockets as a daemon is. It has no locks."""

    name = "Zenoh"
    answer = b"published"
    REQUIREMENT = "eclipse-zenoh==1.10.2"
    ENVIRONMENT = f"{ROOT}/.build/zenoh"

    def start(self, hosts: int) -> list[Popen]:
        pem = certificate(1, "zenoh")
        self.directories = {number: on(number, "printenv", "XDG_STATE_HOME") for number in range(1, hosts + 1)}
        peers = [begin(number, f"{self.ENVIRONMENT}/bin/python", f"{ROOT}/scripts/bench.d/zenoh_peer.py",
                       f"10.77.0.{number}", str(hosts - 1), pem, directory)
                 for number, directory in self.directories.items()]
        wait("Zenoh's peers all have TLS links to each other",
             lambda: all(os.path.exists(f"{directory}/claims") for directory in self.directories.values()))
        return peers

    def connect(self, number: int, name: str = "claims") -> socket.socket:
        connection = socket.socket(socket.AF_UNIX)
        wait("Zenoh answers", lambda: connection.connect_ex(f"{self.directories[number]}/{name}") == 0)
        return connection

    def subscriber(self, number: int) -> socket.socket:
        return self.connect(number, "events")

    def request(self, name: bytes) -> bytes:
        return name + b"\n"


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
    """Members on the first three editors' machines. The other editors use the leader, which is fastest.

    It is asked in gRPC, because its JSON gateway would add a hop. The fields are those of etcd's rpc.proto.
    """

    name = "etcd"
    port = 2379
    # TxnResponse: `succeeded` is true, and `responses` follows.
    answer = b"\x10\x01\x1a"
    LEASE = 1

    def start(self, hosts: int) -> list[Popen]:
        self.calls = rpc.Calls()
        self.members = {number: f"http://10.77.0.{number}" for number in range(1, min(hosts, 3) + 1)}
        cluster = ",".join(f"n{number}={url}:2380" for number, url in self.members.items())
        nodes = [begin(number, "sh", "-c", 'exec etcd --data-dir "$XDG_STATE_HOME/etcd" "$@"', "etcd",
                       "--name", f"n{number}", "--initial-cluster", cluster,
                       "--initial-advertise-peer-urls", f"{url}:2380", "--listen-peer-urls", f"{url}:2380",
                       "--advertise-client-urls", f"{url}:2379", "--listen-client-urls", f"{url}:2379")
                 for number, url in self.members.items()]
        wait("etcd has a leader", lambda: any(map(self.is_leader, self.members)))
        time.sleep(3)
        self.server = next(filter(self.is_leader, self.members))
        with self.connect(1) as connection:
            # LeaseGrantRequest: TTL and ID.
            connection.sendall(self.calls.call("etcdserverpb.Lease/LeaseGrant", {1: 3600, 2: self.LEASE}))
            wait("etcd grants the lease", lambda: rpc.message({2: self.LEASE, 3: 3600}) in connection.recv(4096))
        return nodes

    def is_leader(self, number: int) -> bool:
        connection = http.client.HTTPConnection(f"10.77.0.{number}", self.port, timeout=5)
        try:
            inside(number, lambda: connection.request("GET", "/metrics"))
            return b"\netcd_server_is_leader 1" in connection.getresponse().read()
        except OSError:
            return False
        finally:
            connection.close()

    def connect(self, number: int) -> socket.socket:
        connection = super().connect(number, f"10.77.0.{number}" if number in self.members else None)
        connection.sendall(rpc.PREFACE)
        return connection

    def subscriber(self, number: int) -> socket.socket:
        connection = self.connect(number)
        # WatchRequest: create a watch from `key` to `range_end`.
        watch = {1: {1: b"bench-", 2: b"bench."}}
        connection.sendall(self.calls.call("etcdserverpb.Watch/Watch", watch, is_stream=True))
        return connection

    def request(self, name: bytes) -> bytes:
        # If the key's `create_revision` is 0, put it with the lease.
        return self.calls.call("etcdserverpb.KV/Txn", {
            1: {2: 1, 3: name, 5: 0}, 2: {2: {1: name, 2: b"holder", 3: self.LEASE}}})

    def release(self, name: bytes) -> bytes:
        # If the key's `value` is the holder, delete it.
        return self.calls.call("etcdserverpb.KV/Txn", {1: {2: 3, 3: name, 7: b"holder"}, 2: {3: {1: name}}})
