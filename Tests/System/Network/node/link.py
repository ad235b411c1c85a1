"""A dialled TLS link that carries Envelopes."""

import asyncio
import datetime
import ssl
import tempfile

from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from keys import ProtocolError, raw
from wire import MAX_FRAME, frame, pb

ALPN = "byline/1"


def _context(key):
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "node")])
    day = datetime.datetime.fromtimestamp(0, datetime.timezone.utc)
    certificate = x509.CertificateBuilder(name, name, key.private.public_key(), 1, day, day)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.minimum_version = ssl.TLSVersion.TLSv1_3
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    context.set_alpn_protocols([ALPN])
    with tempfile.NamedTemporaryFile() as file:
        file.write(key.private.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()))
        file.write(certificate.sign(key.private, None).public_bytes(Encoding.PEM))
        file.flush()
        context.load_cert_chain(file.name)
    return context


class Link:
    def __init__(self, reader, writer):
        self.reader, self.writer = reader, writer
        tls = writer.get_extra_info("ssl_object")
        if tls.selected_alpn_protocol() != ALPN:
            raise ProtocolError("the peer speaks another protocol")
        self.peer = raw(x509.load_der_x509_certificate(tls.getpeercert(binary_form=True)).public_key())
        self.hello = None  # The peer's Hello.
        self.greeted = False
        self.hint = None  # The peer's latest digest hint.
        self.digest_sent = 0
        self.digest_due = False
        self.subscribed = 0
        self.acknowledged = set()

    @classmethod
    async def dial(cls, key, address):
        return cls(*await asyncio.open_connection(*address, ssl=_context(key)))

    def send(self, **message):
        if not self.writer.is_closing():
            self.writer.write(frame(pb.Envelope(**message)))

    async def receive(self):
        size = int.from_bytes(await self.reader.readexactly(4), "big")
        if size > MAX_FRAME:
            raise ProtocolError("a frame is too large")
        return pb.Envelope.FromString(await self.reader.readexactly(size))

    def close(self):
        self.writer.close()
