"""Tests a node that follows Protocol.md against a real daemon.

Usage, in lab host 2: scenarios.py vectors|day|holders HOME

HOME belongs to the daemon on host 1, whose editor Ada founded an advisory newsroom. Each scenario needs
a new newsroom, because the members of an earlier one count towards the majority.
"""

import asyncio
import contextlib
import json
import random
import sys
import tempfile
import time
from functools import partial

import keys
import policy
import vectors
from editor import Editor
from node import Node, echo
from wire import pb, wall

ADDRESS = ("10.77.0.1", 7947)
DEADLINE = 25
SEED = 7947
SETS = 1_000
ROUND = 200  # The sets that the daemon must merge within one deadline.
IDENTITIES = 5
HELD_BY_ANOTHER = 3


class Daemon:
    def __init__(self, home):
        self.home = home

    async def run(self, *arguments, status=0):
        command = ["byline", *arguments, "--home", self.home, "--json"]
        process = await asyncio.create_subprocess_exec(*command, stdout=asyncio.subprocess.PIPE)
        output, _ = await asyncio.wait_for(process.communicate(), DEADLINE)
        assert process.returncode == status, f"{arguments} exited with {process.returncode}: {output}"
        return json.loads(output)

    async def locks(self):
        return {lock["article"]: lock for lock in await self.run("locks")}

    async def shows(self, article, member):
        """Returns whether the article has an established claim of the member, or is free for None."""
        lock = (await self.locks()).get(article)
        if lock is None or member is None:
            return lock is None and member is None
        return lock["holder"]["member"] == member.hex() and lock["established"]

    async def lists(self, node, state):
        return any((row["member"], row["state"]) == (node.me.hex(), state) for row in await self.run("who"))

    async def is_alone(self) -> bool:
        return (await self.run("status"))["connectivity"] == "alone"

    async def is_content(self):
        status = await self.run("status")
        return not status["warnings"] and not status["cutOff"]


async def until(what, condition, *nodes):
    """Polls a plain or asynchronous condition, and fails early if a node stops."""
    deadline = time.monotonic() + DEADLINE
    while True:
        for node in nodes:
            if node.task.done():
                node.task.result()
        result = condition()
        if await result if asyncio.iscoroutine(result) else result:
            print(f"ok: {what}", flush=True)
            return
        assert time.monotonic() < deadline, f"timed out: {what}"
        await asyncio.sleep(0.1)


async def check_multicast(node, ada):
    sent = set()

    def echoed():
        if ada in node.beacons and sent & set(node.beacons[ada][0].body.echoes):
            return True
        beacon = node.beacon()
        sent.add(echo(beacon))
        node.multicast(beacons=pb.Beacons(beacons=[beacon.signed]))
        return False

    await until("the node opens the daemon's packets", lambda: node.packets[ada], node)
    await until("the daemon echoes a beacon that was only multicast", echoed, node)


async def check_ties(daemon: Daemon, directory: str, ada: bytes) -> None:
    """Both claim two articles while Bo is away. Each has the lower stamp for one, and must win it."""
    bo = Editor(directory, "Bo", address=ADDRESS)
    bo.synced = True  # Lets him claim before he connects.
    assert bo.claim("tie-for-bo")
    await daemon.run("claim", "tie-for-bo", "--above", str(bo.store.clock))
    await daemon.run("claim", "tie-for-ada")
    bo.store.observe((await daemon.locks())["tie-for-ada"]["token"])
    assert bo.claim("tie-for-ada")
    async with bo:
        for article, winner, loser in (("tie-for-bo", bo.me, ada), ("tie-for-ada", ada, bo.me)):
            await until(f"the winner of {article} has renewed", partial(has_won, bo, article, winner), bo)
            await until("the daemon agrees", partial(daemon.shows, article, winner), bo)
            claims = bo.replica.claims(article)
            won, lost = claims[winner], claims[loser]
            assert lost.loss.reason == "tie", claims
            assert won.tenure.term == lost.tenure.term == 1, claims
            assert won.tenure.lamport < lost.lamport < won.lamport, claims
            assert won.tenure.established == won.term, claims


def has_won(node: Editor, article: str, member: bytes) -> bool:
    """Returns whether the only held claim is the member's established renewal."""
    held = {author: claim for author, claim in node.replica.claims(article).items() if not claim.released}
    return set(held) == {member} and held[member].term > 1 and held[member].established


async def day(daemon):
    ada = bytes.fromhex((await daemon.run("status"))["self"]["member"])
    await daemon.run("claim", "front-page")
    code = (await daemon.run("invite"))["code"]
    with tempfile.TemporaryDirectory() as directory:
        async with Editor(directory, "Bo", code) as bo:
            await until("Bo finds the daemon by mDNS, joins and syncs", lambda: bo.synced, bo)
            await until("Bo is here", lambda: daemon.lists(bo, "here"), bo)
            await check_multicast(bo, ada)
            await until("Bo sees Ada's lock", lambda: bo.holder("front-page") == ada, bo)
            assert not bo.claim("front-page")

            assert bo.claim("budget")
            await until("Ada's ack establishes Bo's claim", lambda: daemon.shows("budget", bo.me), bo)
            await daemon.run("claim", "budget", status=HELD_BY_ANOTHER)
            await daemon.run("take", "budget", "--yes")
            await until("Bo accepts the loss", lambda: bo.losses == [("budget", "takenOver", ada)], bo)
            assert bo.replica.claims("budget")[bo.me].released
            await until("Bo's ack establishes Ada's claim", lambda: daemon.shows("budget", ada), bo)
            await daemon.run("release", "budget")
            await until("Bo sees Ada's release", lambda: bo.holder("budget") is None, bo)

            assert bo.claim("budget")
            assert bo.claim("front-page", takeover=True)
            await until("Bo holds the released article", lambda: daemon.shows("budget", bo.me), bo)
            await until("Bo holds the article taken over", lambda: daemon.shows("front-page", bo.me), bo)
            bo.release("front-page")
            await until("the daemon sees Bo's release", lambda: daemon.shows("front-page", None), bo)
            await until("the digest hints are equal", bo.agrees, bo)
            await until("the daemon has no warning", daemon.is_content, bo)
        await until("Bo is gone after the goodbye", lambda: daemon.lists(bo, "gone"))

        async with Editor(directory, "Bo", address=ADDRESS) as bo:
            await until("Bo syncs after a restart", bo.agrees, bo)
            await until("Bo is here again", lambda: daemon.lists(bo, "here"), bo)
            await until("Bo still holds the article", lambda: daemon.shows("budget", bo.me), bo)
            bo.release("budget")
            await until("the article is free", lambda: daemon.shows("budget", None), bo)
            await until("the daemon has no warning", daemon.is_content, bo)

        await until("the daemon is alone", daemon.is_alone)
        await check_ties(daemon, directory, ada)


def certificate(nodes, author, claim):
    """Returns the votes of all the nodes, which are a majority of the members."""
    members = sorted(author.roster.members)
    roster = {"roster_digest": keys.sha256(b"".join(members)), "roster_size": len(members)}
    ack = pb.Ack(article=claim.article, term=claim.term, claim=policy.claim_id(author.me, claim), **roster)
    votes = sorted(node.me + node.key.state(node.newsroom, ack=ack).signed.signature for node in nodes)
    return pb.Certificate(votes=b"".join(votes), **roster)


def write_claims(generator, nodes, article):
    """Writes one random set of claims. Terms and stamps come from small ranges, so ties are common."""
    base = max(node.store.clock for node in nodes) + 3
    claims = {}
    for node in generator.sample(nodes, generator.choice((1, 2, 2, 2, 2, 3, 3, 3, 4, 5))):
        claim = pb.Claim(article=article, since=wall() - generator.randrange(60_000))
        claim.term, claim.lamport = generator.randint(1, 3), base + generator.randint(1, 3)
        claim.released = generator.random() < 0.25
        claim.established = generator.random() < 0.3
        claim.takeover = generator.random() < 0.25
        for member, other in claims.items():
            if other.term < claim.term and other.lamport < claim.lamport and generator.random() < 0.7:
                claim.supersedes.append(policy.claim_id(member, other))
        if generator.random() < 0.25:
            claim.certificate.CopyFrom(certificate(nodes, node, claim))
        node.store.observe(claim.lamport)
        node.write(b"c" + article.encode(), claim=claim)
        claims[node.me] = claim
    return claims


async def holders(daemon):
    code = (await daemon.run("invite", "--uses", str(IDENTITIES)))["code"]
    async with contextlib.AsyncExitStack() as stack:
        # A plain Node does not settle, so the claims stay as they were written.
        nodes = []
        for number in range(IDENTITIES):
            directory = stack.enter_context(tempfile.TemporaryDirectory())
            nodes.append(await stack.enter_async_context(Node(directory, f"Writer {number}", code, ADDRESS)))
        await until("all identities join", lambda: all(node.agrees() for node in nodes), *nodes)
        nodes.sort(key=lambda node: node.me)

        generator, sets = random.Random(SEED), {}
        for first in range(0, SETS, ROUND):
            for number in range(first, first + ROUND):
                article = f"set-{number}"
                sets[article] = write_claims(generator, nodes, article)
            await until(
                f"everyone has {len(sets)} sets", lambda: all(node.agrees() for node in nodes), *nodes
            )

        locks, held = await daemon.locks(), 0
        for article, claims in sets.items():
            assert nodes[0].replica.claims(article) == claims, f"{article} was not replicated"
            holder = policy.holder(claims)
            expected = holder and policy.shown(holder, claims[holder])
            actual = locks[article]["claim"] if article in locks else None
            assert actual == expected, f"{article}: the daemon has {actual}, not {expected}, for {claims}"
            held += holder is not None
        print(f"ok: the same holder in {SETS} sets, of which {SETS - held} are free")
        await until("the daemon has no warning", daemon.is_content, *nodes)


def main():
    match sys.argv[1:]:
        case ["vectors", *_]:
            vectors.check()
        case ["day", home]:
            asyncio.run(day(Daemon(home)))
        case ["holders", home]:
            asyncio.run(holders(Daemon(home)))
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main()
