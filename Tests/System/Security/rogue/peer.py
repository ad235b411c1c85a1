"""Byline's protocol, as far as a rogue needs it: keys, statements, links and datagrams."""
import copy
import datetime
import hashlib
import os
import pathlib
import socket
import sqlite3
import ssl
import struct
import subprocess
import tempfile
import time
import types

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from google.protobuf import descriptor_pb2, message_factory

PORT = 7947
PATIENCE = 5  # seconds
MOST = (1 << 53) - 1  # the highest stamp, term and version


def messages():
    """The classes of byline.proto by name, made by protoc."""
    folder = pathlib.Path(__file__).resolve().parents[4] / "Sources" / "Daemon" / "Wire"
    command = ["/usr/bin/protoc", "--descriptor_set_out=/dev/stdout", f"-I{folder}", "byline.proto"]
    files = descriptor_pb2.FileDescriptorSet.FromString(subprocess.check_output(command)).file
    classes = message_factory.GetMessages(files)
    return types.SimpleNamespace(**{name.split(".")[-1]: each for name, each in classes.items()})


wire = messages()


class Peer:
    """A key that says whatever it likes in a newsroom, as one run of a daemon."""

    def __init__(self, newsroom, seed=None, start=1):
        self.newsroom = newsroom
        self.key = Ed25519PrivateKey.from_private_bytes(seed or os.urandom(32))
        self.member = public(self.key)
        self.begin(start)

    @classmethod
    def of_this_host(cls):
        """The member whose home is on this host, once its daemon has stopped."""
        home = pathlib.Path(os.environ["BYLINE_HOME"])
        database = sqlite3.connect(home / "byline.sqlite")
        newsroom, ceiling = database.execute("SELECT newsroom, ceiling FROM meta").fetchone()
        peer = cls(newsroom, (home / "identity.key").read_bytes(), start=ceiling + 1)
        peer.facts = [
            wire.Signed(content=content, signature=signature)
            for content, signature in database.execute("SELECT content, signature FROM facts")
        ]
        peer.generation, peer.secret = database.execute(
            "SELECT generation, secret FROM newsroom_keys ORDER BY generation DESC"
        ).fetchone()
        return peer

    def begin(self, start):
        """Begins another run."""
        self.instance = wire.Instance(start=start, nonce=int.from_bytes(os.urandom(8), "big"))
        self.lamport = start
        self.version = 0
        self.live, self.live_sum = {}, 0  # versions by key, and what they come to
        self.packets = 0
        self.beacons = 0

    def twin(self):
        """The same run once more, which goes on by itself: a copied machine."""
        twin = copy.copy(self)
        twin.live = dict(self.live)
        return twin

    def sign(self, author=None, **kind):
        """A signed statement, of whoever is named as its author."""
        statement = wire.Statement(newsroom=self.newsroom, member=author or self.member, **kind)
        content = statement.SerializeToString()
        return wire.Signed(content=content, signature=self.key.sign(content))

    def entry(self, key, author=None, **body):
        """The next entry of this run."""
        self.version += 1
        self.lamport += 1
        self.live_sum += self.version - self.live.get(key, 0)
        self.live[key] = self.version
        entry = wire.Entry(
            instance=self.instance,
            version=self.version,
            lamport=self.lamport,
            key=key,
            live=len(self.live),
            live_sum=self.live_sum,
            **body,
        )
        return self.sign(author, entry=entry)

    def presence(self):
        """The entry that opens a namespace."""
        return self.entry(b"p", presence=wire.Presence(base=self.version + 1))

    def claim(self, article, author=None, term=1, **fields):
        """The entry of a claim."""
        claim = wire.Claim(
            article=article, term=term, lamport=self.lamport + 1, since=now(), **fields
        )
        return self.entry(b"c" + article.encode(), author, claim=claim)

    def beacon(self, author=None, **fields):
        """A sign of life of this run."""
        self.beacons += 1
        fields = {"lamport": self.lamport, "version": self.version, "wall": now(), **fields}
        beacon = wire.Beacon(instance=self.instance, counter=self.beacons, port=PORT, **fields)
        return self.sign(author, beacon=beacon)

    def fact(self, lamport=None, **body):
        """A fact about who is a member."""
        self.lamport += 1
        return self.sign(fact=wire.Fact(lamport=lamport or self.lamport, **body))

    def invite(self, role, uses):
        """An invite whose key is this peer's own: nobody else can sign for another."""
        signature = self.key.sign(b"byline inviter" + self.newsroom + self.member)
        return wire.Invite(
            invite_key=self.member,
            role=role,
            expires=now() + 10**9,
            uses=uses,
            signature=signature,
        )

    def seal(self, **message):
        """A datagram under the newest key of the newsroom that this host knew."""
        self.packets += 1
        run = struct.pack(">QQ", self.instance.start, self.instance.nonce)
        nonce = struct.pack(">IQ", 0, self.packets)
        head = struct.pack(">BI", 1, self.generation)
        head += tag("member", self.newsroom, self.member) + run + nonce
        info = b"byline multicast" + self.newsroom + self.member + run
        key = HKDF(hashes.SHA256(), length=32, salt=None, info=info).derive(self.secret)
        envelope = wire.Envelope(**message).SerializeToString()
        return head + ChaCha20Poly1305(key).encrypt(nonce, envelope, head)

    def hello(self, receiver, lamport=None, invite=None):
        """What each side of a link says first: it shows that it knows the newsroom, and a newcomer
        that it has the key of an invite."""
        known = b"byline greeting" + self.newsroom + self.member + receiver
        tag = hashlib.sha256(known).digest()
        proof = None
        if invite:
            signature = invite.sign(b"byline invite" + tag)
            proof = wire.InviteProof(invite_key=public(invite), signature=signature)
        return wire.Hello(
            tag=tag,
            proof=proof,
            wall=now(),
            instance=self.instance,
            lamport=lamport or self.lamport,
            facts_digest=bytes(32),
            port=PORT,
        )

    def connect(self, host):
        """A link to a host's daemon, on which this peer has said nothing yet."""
        plain = socket.create_connection((host, PORT), timeout=PATIENCE)
        return Link(self.tls(), plain)

    def dial(self, host, lamport=None, invite=None):
        """A link to a host's daemon, to which this peer has said who it is."""
        link = self.connect(host)
        link.send(hello=self.hello(link.receiver, lamport, invite))
        return link

    def accept(self, server, caller):
        """A link that the owner of a key opens to this host."""
        plain, _ = server.accept()
        return Link(self.tls(ssl.PROTOCOL_TLS_SERVER), plain, caller)

    def tls(self, role=ssl.PROTOCOL_TLS_CLIENT):
        """TLS 1.3 with a certificate of this peer's key, as daemons show each other."""
        name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "byline")])
        certificate = (
            x509.CertificateBuilder(name, name, self.key.public_key(), x509.random_serial_number())
            .not_valid_before(datetime.datetime(1970, 1, 1))
            .not_valid_after(datetime.datetime(9999, 12, 31))
            .sign(self.key, None)
        )
        pem = serialization.Encoding.PEM
        secret = self.key.private_bytes(
            pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
        )
        context = ssl.SSLContext(role)
        context.minimum_version = ssl.TLSVersion.TLSv1_3
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        context.set_alpn_protocols(["byline/1"])
        with tempfile.NamedTemporaryFile() as file:
            file.write(secret + certificate.public_bytes(pem))
            file.flush()
            context.load_cert_chain(file.name)
        return context


class CutOff(OSError):
    """The daemon closed the link, or reads no more of it."""


class Link:
    """A TLS link: envelopes, each after its length in four bytes."""

    def __init__(self, tls, plain, caller=None):
        """Opens a link, or takes one in of whom is known to call."""
        try:
            self.socket = tls.wrap_socket(plain, server_side=caller is not None)
        except OSError as reason:
            raise CutOff(reason) from reason
        self.unread = b""
        if caller is None:
            shown = self.socket.getpeercert(binary_form=True)
            caller = public(x509.load_der_x509_certificate(shown))
        self.receiver = caller

    def send(self, **message):
        envelope = wire.Envelope(**message).SerializeToString()
        self.socket.settimeout(PATIENCE)
        try:
            self.socket.sendall(struct.pack(">I", len(envelope)) + envelope)
        except OSError as reason:
            raise CutOff(reason) from reason

    def receive(self, seconds=1.0):
        """What comes within some seconds or until the other side closes, as envelopes."""
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            self.socket.settimeout(left)
            try:
                heard = self.socket.recv(65_536)
            except OSError:
                return
            if not heard:
                return
            self.unread += heard
            while len(self.unread) >= 4:
                length = struct.unpack(">I", self.unread[:4])[0]
                if len(self.unread) < 4 + length:
                    break
                yield wire.Envelope.FromString(self.unread[4 : 4 + length])
                self.unread = self.unread[4 + length :]

    def drain(self, seconds):
        """Reads what comes for a time, so that the other side goes on reading, too."""
        for _ in self.receive(seconds):
            pass


def public(key):
    """The public half of a key, as members are called."""
    return key.public_key().public_bytes(
        serialization.Encoding.Raw, serialization.PublicFormat.Raw
    )


def tag(subject, *parts):
    """How a newsroom or a member is called in clear."""
    return hashlib.sha256(b"".join((f"byline {subject} tag".encode(), *parts))).digest()[:8]


def now():
    """Milliseconds since 1970."""
    return int(time.time() * 1000)
