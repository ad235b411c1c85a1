"""Reproduces the test vectors of Protocol.md."""

import re

import keys
import multicast
import policy
from replica import Replica
from roster import Roster
from wire import SOURCES, frame, pb, u64

INPUTS = {"founder_seed", "member_seed", "invite_seed", "secret", "genesis", "key_box", "invite_code"}


def _read_vectors():
    text = (SOURCES / "Documentation/contributor/protocol-vectors.txt").read_text()
    return dict(re.findall(r"^(\w+) = (.*)$", text, re.MULTILINE))


def _holder(name, line):
    claims = {}
    text = line.split(" -> ")[0]
    for item in text.split():
        member, term, stamp, *flags = item.split(",")
        claim = pb.Claim(term=int(term), lamport=int(stamp))
        claim.released, claim.established = "released" in flags, "established" in flags
        if "certified" in flags or "past" in flags:
            claim.certificate.SetInParent()
        if "past" in flags:
            claim.past_term, claim.past_lamport = map(int, flags[-2:])
        claims[member] = claim
    rule = policy.quorum_holder if name.startswith("holder_quorum") else policy.holder
    return f"{text} -> {rule(claims) or 'free'}"


def _statements(newsroom, founder, member, invite_key, genesis_id, instance):
    signature = invite_key.sign(b"byline inviter" + newsroom + founder.public)
    body = pb.Invite(
        invite_key=invite_key.public, role=pb.ROLE_EDITOR, expires=2000, uses=1, signature=signature
    )
    invite = founder.state(newsroom, fact=pb.Fact(lamport=1, invite=body))
    names = pb.Names(editor="Bo", device="pc")
    body = keys.redemption(newsroom, invite_key, keys.sha256(invite.signed.content), member, names, 1000)
    presence = pb.Entry(instance=instance, version=1, lamport=4, key=b"p", live=1, live_sum=1)
    presence.presence.base = 1
    entry = pb.Entry(instance=instance, version=2, lamport=5, key=b"cbudget", live=2, live_sum=3)
    entry.claim.CopyFrom(pb.Claim(article="budget", term=1, lamport=5, since=1500))
    claim_id = policy.claim_id(member.public, entry.claim)
    ack = pb.Ack(article="budget", term=1, claim=claim_id, roster_digest=genesis_id, roster_size=1)
    return {
        "invite": invite,
        "redemption": member.state(newsroom, fact=pb.Fact(lamport=2, member=body)),
        "presence": member.state(newsroom, entry=presence),
        "claim": member.state(newsroom, entry=entry),
        "ack": founder.state(newsroom, ack=ack),
    }


def _compute(vectors):
    given = {name: bytes.fromhex(vectors[name]) for name in INPUTS - {"invite_code"}}
    founder, member = keys.Key(given["founder_seed"]), keys.Key(given["member_seed"])
    genesis = pb.Signed(content=given["genesis"], signature=founder.sign(given["genesis"]))
    genesis_id = keys.sha256(genesis.content)
    newsroom, invite_key = keys.parse_invite(vectors["invite_code"])
    assert newsroom == genesis_id[:16]
    assert invite_key.public == keys.Key(keys.kdf(given["invite_seed"], b"byline invite" + newsroom)).public

    instance = pb.Instance(start=3, nonce=0x0102030405060708)
    records = _statements(newsroom, founder, member, invite_key, genesis_id, instance)
    roster, replica = Roster(newsroom), Replica()
    roster.add([*keys.read(newsroom, [genesis], "fact"), records["invite"], records["redemption"]])
    assert set(roster.members) == {founder.public, member.public}
    replica.merge(records["presence"])
    replica.merge(records["claim"])

    newsroom_key = pb.NewsroomKey(generation=1, secret=given["secret"])
    envelope = pb.Envelope(entries=pb.Entries(entries=[records["claim"].signed]))
    packet = multicast.seal(newsroom, newsroom_key, member.public, instance, envelope)
    assert multicast.unseal(newsroom, newsroom_key, roster.members, packet) == (member.public, envelope)
    run = newsroom + member.public + u64(instance.start) + u64(instance.nonce)
    packet_key, nonce_key = multicast.run_keys(given["secret"], run)
    tag = keys.hello_tag(newsroom, member.public, founder.public)
    values = {
        "secret": keys.open_box(member, newsroom, founder.public, 2, given["key_box"]),
        "genesis_signature": genesis.signature,
        "founder_key": founder.public,
        "member_key": member.public,
        "sealing_key": member.sealing_key,
        "newsroom_id": newsroom,
        "newsroom_tag": keys.newsroom_tag(newsroom),
        "member_tag": keys.member_tag(newsroom, member.public),
        "invite_key": invite_key.public,
        "hello_tag": tag,
        "invite_proof": keys.invite_proof(invite_key, tag).signature,
        "packet_key": packet_key,
        "nonce_key": nonce_key,
        "packet": packet,
        "frame": frame(pb.Envelope(beacon_request=pb.BeaconRequest(members=[founder.public], follows=True))),
        "facts_digest": roster.digest(),
        "content": u64(replica.digest()[0].content),
        "digest_hint": u64(replica.hint(roster.digest())),
    }
    for name, record in records.items():
        values[name], values[f"{name}_signature"] = record.signed.content, record.signed.signature
    return {
        "claim_id": policy.shown(member.public, records["claim"].body.claim),
        **{name: value.hex() for name, value in values.items()},
        **{name: _holder(name, line) for name, line in vectors.items() if name.startswith("holder_")},
    }


def check():
    vectors = _read_vectors()
    computed = _compute(vectors)
    assert set(vectors) == set(computed) | INPUTS, f"not covered: {set(vectors) ^ (set(computed) | INPUTS)}"
    for name, value in computed.items():
        assert value == vectors[name], f"{name} is {value}, but the file has {vectors[name]}"
    print(f"reproduced {len(computed)} vectors")
