"""Keys, tags, signatures, invite codes and key boxes."""

import functools
import hashlib
import hmac
from collections import namedtuple

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey, X25519PublicKey
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from wire import pb, u32

ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
PRIME = 2**255 - 19
ORDER_8_Y = 0x05FC536D880238B13933C6D305ACDFD5F098EFF289F4C345B027B2C28F95E826
SMALL_ORDER_Y = {0, 1, PRIME - 1, ORDER_8_Y, PRIME - ORDER_8_Y}

# A verified statement: the Signed as received, its author, and its Entry, Beacon, Ack or Fact.
Record = namedtuple("Record", "signed member body")


class ProtocolError(Exception):
    """The input breaks a rule of the protocol."""


def sha256(data):
    return hashlib.sha256(data).digest()


def mac(key, data):
    return hmac.digest(key, data, "sha256")


def kdf(key, info):
    return mac(mac(b"", key), info + b"\x01")


def raw(public_key):
    return public_key.public_bytes(Encoding.Raw, PublicFormat.Raw)


class Key:
    """An Ed25519 key pair and the sealing key that belongs to it."""

    def __init__(self, seed):
        self.private = Ed25519PrivateKey.from_private_bytes(seed)
        self.public = raw(self.private.public_key())
        self.sealing = X25519PrivateKey.from_private_bytes(kdf(seed, b"byline sealing key"))
        self.sealing_key = raw(self.sealing.public_key())

    def sign(self, data):
        return self.private.sign(data)

    def state(self, newsroom, **kind):
        """Signs a statement of one kind, and returns its Record."""
        content = pb.Statement(newsroom=newsroom, member=self.public, **kind).SerializeToString()
        (body,) = kind.values()
        return Record(pb.Signed(content=content, signature=self.sign(content)), self.public, body)


@functools.lru_cache(maxsize=8_192)
def verifies(key, signature, data):
    y = int.from_bytes(key, "little") % 2**255
    if len(key) != 32 or y >= PRIME or y in SMALL_ORDER_Y:
        return False
    try:
        Ed25519PublicKey.from_public_bytes(key).verify(signature, data)
    except InvalidSignature:
        return False
    return True


def read(newsroom, statements, kind):
    """Verifies a list of Signed statements, and returns the Records of those with the given kind."""
    records = []
    for signed in statements:
        statement = pb.Statement.FromString(signed.content)
        genesis = statement.fact.HasField("genesis")
        if (sha256(signed.content)[:16] if genesis else statement.newsroom) != newsroom:
            raise ProtocolError("a statement belongs to another newsroom")
        if not verifies(statement.member, signed.signature, signed.content):
            raise ProtocolError("a statement has a bad signature")
        if statement.WhichOneof("kind") == kind:
            records.append(Record(signed, statement.member, getattr(statement, kind)))
    return records


def newsroom_tag(newsroom):
    return sha256(b"byline newsroom tag" + newsroom)[:8]


def member_tag(newsroom, member):
    return sha256(b"byline member tag" + newsroom + member)[:8]


def hello_tag(newsroom, sender, receiver):
    return sha256(b"byline greeting" + newsroom + sender + receiver)


def parse_invite(code):
    """Returns the newsroom id and the invite key of an invite code."""
    text = "".join(code.upper().split()).translate(str.maketrans("OILU", "011V", "-"))
    digits = [ALPHABET.find(character) for character in text]
    if len(digits) != 56 or -1 in digits:
        raise ProtocolError("this is not an invite code")
    for word in (digits[0::2], digits[1::2]):
        a = b = 0
        for digit in word:
            a ^= digit
            b = (2 * b if b < 16 else (2 * b) ^ 37) ^ digit
        if a or b:
            raise ProtocolError("the invite code has a typing error")
    number = 0
    for digit in digits[:52]:
        number = number << 5 | digit
    data = number.to_bytes(33, "big")
    if data[0] != 1:
        raise ProtocolError("this is another kind of code")
    newsroom = data[1:17]
    return newsroom, Key(kdf(data[17:], b"byline invite" + newsroom))


def invite_proof(invite_key, tag):
    return pb.InviteProof(invite_key=invite_key.public, signature=invite_key.sign(b"byline invite" + tag))


def redemption(newsroom, invite_key, invite_id, key, names, redeemed):
    return pb.Redemption(
        invite=invite_id,
        invite_key=invite_key.public,
        invite_signature=invite_key.sign(b"byline redemption" + newsroom + invite_id + key.public),
        names=names,
        redeemed=redeemed,
        sealing_key=key.sealing_key,
    )


def open_box(key, newsroom, author, generation, sealed):
    """Opens a KeyBox with HPKE (RFC 9180) in base mode."""

    def extract(suite, salt, label, data):
        return mac(salt, b"HPKE-v1" + suite + label + data)

    def expand(suite, secret, label, info, size):
        return mac(secret, size.to_bytes(2, "big") + b"HPKE-v1" + suite + label + info + b"\x01")[:size]

    kem, suite = b"KEM\x00\x20", b"HPKE\x00\x20\x00\x01\x00\x03"
    exchanged = key.sealing.exchange(X25519PublicKey.from_public_bytes(sealed[:32]))
    extracted = extract(kem, b"", b"eae_prk", exchanged)
    shared = expand(kem, extracted, b"shared_secret", sealed[:32] + key.sealing_key, 32)
    info = b"byline newsroom key" + newsroom + author + u32(generation) + key.public
    context = b"\x00" + extract(suite, b"", b"psk_id_hash", b"") + extract(suite, b"", b"info_hash", info)
    secret = extract(suite, shared, b"secret", b"")
    cipher = ChaCha20Poly1305(expand(suite, secret, b"key", context, 32))
    return cipher.decrypt(expand(suite, secret, b"base_nonce", context, 12), sealed[32:], b"")
