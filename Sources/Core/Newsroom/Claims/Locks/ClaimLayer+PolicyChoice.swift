internal import Replication

/// Chooses between the two policies' methods, so that neither calls the other's.
extension ClaimLayer {
    /// Counts this member's ack of its own claim. Called once the promise is durable, so that a
    /// majority can rely on it.
    package mutating func countOwnAck(of id: StampID, _ article: ArticleID, _ out: inout Outbox) {
        switch policy {
        case .advisory: countOwnPlainAck(for: id, article, &out)
        case .quorum: countOwnSignedAck(for: id, article, &out)
        }
    }

    /// Resends this member's acks, to all or over a link whose peer may have missed them.
    package mutating func acknowledgeAgain(to link: LinkID?, _ out: inout Outbox) {
        guard !membership.isOutsider else { return }
        switch policy {
        case .advisory: resendPlainAcks(to: link, &out)
        case .quorum: resendSignedAcks(to: link, &out)
        }
    }

    /// Judges every claim again under a new roster.
    package mutating func followRoster(_ out: inout Outbox) {
        advisoryAcks.follow(roster)
        rounds.follow(roster)
        reindex(&out)
        settle(out.touched, &out)
        if needsMajority {
            acknowledgeAgain(to: nil, &out)
        } else {
            // The members that acknowledged a claim may now be a majority.
            establish(ownClaims.filter(\.isHeld).map(\.article), &out)
        }
    }
}
