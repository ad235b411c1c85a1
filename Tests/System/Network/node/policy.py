"""The rules that decide between an article's claims, which are given as a dictionary by member."""

from wire import pb

Claims = dict[bytes, pb.Claim]


def claim_id(member, claim):
    return pb.ClaimId(lamport=claim.lamport, member=member)


def shown(member, claim):
    return f"{claim.lamport}-{member.hex()}"


def ranked(claims: Claims) -> list[bytes]:
    """Returns the authors in the advisory policy's deciding order."""

    def rank(member: bytes) -> tuple[int, bool, int, bytes]:
        claim = claims[member]
        return -claim.term, not claim.established, claim.lamport, member

    return sorted(claims, key=rank)


def deciding(claims: Claims) -> bytes | None:
    """Returns the author of the deciding claim under the advisory policy, or None without claims."""
    return ranked(claims)[0] if claims else None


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
