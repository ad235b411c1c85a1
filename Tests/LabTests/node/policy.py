"""The rules that decide between an article's claims, which are given as a dictionary by member."""

from wire import pb


def claim_id(member, claim):
    return pb.ClaimId(lamport=claim.lamport, member=member)


def shown(member, claim):
    return f"{claim.lamport}-{member.hex()}"


def deciding(claims):
    """Returns the author of the deciding claim under the advisory policy, or None without claims."""

    def rank(member):
        claim = claims[member]
        return -claim.term, not claim.established, claim.lamport, member

    return min(claims, key=rank, default=None)


def holder(claims):
    member = deciding(claims)
    return None if member is None or claims[member].released else member


def quorum_holder(claims):
    """Returns the holder under the quorum policy, assuming that all certificates are valid."""
    certified = {
        member: pb.Claim(term=claim.past_term, lamport=claim.past_lamport, released=True)
        if claim.past_term
        else pb.Claim(term=claim.term, lamport=claim.lamport, released=claim.released)
        for member, claim in claims.items()
        if claim.HasField("certificate")
    }
    return holder(certified)


def next_term(claims, promised, forgotten):
    terms = [term for claim in claims.values() for term in (claim.term, claim.revision.term)]
    return 1 + max(promised, *terms, *forgotten.values(), 0)


def loss_reason(me, mine, winner):
    if claim_id(me, mine) in winner.supersedes:
        return "takenOver"
    return "tie" if winner.term == mine.term else "away"


def contested(me, claims):
    """Returns whether another claim forces the author of the deciding claim to claim again."""
    mine = claims[me]
    return any(
        rival.term == mine.term
        or (rival.lamport >= mine.lamport and claim_id(member, rival) not in mine.supersedes)
        for member, rival in claims.items()
        if member != me
    )
