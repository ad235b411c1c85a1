public import Replication

extension Claim {
    /// How a tenure began. Its renewals and its release keep this, so that the winner of a conflict
    /// does not lose the reason for her victory (`advisory` policy).
    public struct Tenure: Hashable, Sendable, Codable {
        /// The term of its first claim.
        public let term: Term
        /// The stamp of its first claim.
        public let lamport: LamportStamp
        /// The term in which it was first established.
        public var established: Term?
        /// The held rivals that its claimant knew at first, the highest ranking first.
        public let passed: [StampID]

        public init(term: Term, lamport: LamportStamp, established: Term? = nil, passed: [StampID])
        {
            self.term = term
            self.lamport = lamport
            self.established = established
            self.passed = passed
        }
    }

    /// How its tenure began. A claim that does not say so counts as the first of its tenure.
    package var origin: Tenure {
        tenure
            ?? Tenure(
                term: term, lamport: id.lamport, established: isEstablished ? term : nil,
                passed: supersedes.filter { $0.member != member })
    }

    /// The id of its tenure's first claim.
    package var firstID: StampID { StampID(lamport: origin.lamport, member: member) }

    /// Returns whether this tenure began in the knowledge that the other one was held.
    package func hasPassed(_ other: Claim) -> Bool {
        origin.passed.contains(where: other.isOfTenure)
    }

    /// Returns whether this tenure began by taking the article over from the other one.
    package func tookOver(from other: Claim) -> Bool {
        isTakeover && origin.passed.prefix(1).contains(where: other.isOfTenure)
    }

    /// Returns whether its claimant held the article all along, and claimed again against `rival`.
    package func answers(_ rival: StampID) -> Bool {
        supersedes.contains(rival) && supersedes.contains { $0.member == member }
    }

    /// Whether it reports a save that was made in its own tenure.
    package var reportsOwnSave: Bool {
        changes?.state == .saved || savedRevision != nil || carriesOwnSave
    }

    /// Whether its member saved its revision in this tenure.
    package var carriesOwnSave: Bool {
        revision?.member == member && revision?.position?.lamport ?? .zero > origin.lamport
    }

    private func isOfTenure(_ claim: StampID) -> Bool {
        claim.member == member && claim.lamport >= origin.lamport
    }
}
