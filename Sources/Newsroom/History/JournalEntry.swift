public import Replication

/// One change of a claim, with the signed entry by which this node learned of it.
public struct JournalEntry: Hashable, Sendable {
    /// The member's signed entry, which is the evidence.
    public let entry: NewsroomEntry
    /// The claim in the entry.
    public let claim: Claim
    /// Whether a majority of the roster had acknowledged the claim, as this node determined at the
    /// time.
    public let isCertified: Bool
    /// The time at which this node learned of the change, by its wall clock.
    public let learned: WallTime

    /// Creates a journal entry, or returns nil if `entry` is not a claim.
    public init?(_ entry: NewsroomEntry, isCertified: Bool, learned: WallTime) {
        guard case .claim(let claim) = entry.payload.body else { return nil }
        self.entry = entry
        self.claim = claim
        self.isCertified = isCertified
        self.learned = learned
    }

    /// Creates a journal entry for a change from a peer's journal, whose signatures must already be
    /// verified. Returns nil unless `entry` is a claim by one of `members`. If `policy` requires a
    /// certificate, acks count from the same set of members.
    package init?(
        _ entry: NewsroomEntry, certificate: Certificate?, of members: Set<MemberID>,
        under policy: LockPolicy, learned: WallTime
    ) {
        guard members.contains(entry.member), case .claim(let claim) = entry.payload.body else {
            return nil
        }
        let isEstablished =
            switch policy {
            case .advisory: claim.isEstablished
            case .quorum:
                claim.past == nil
                    && certificate?.hasMajority(for: claim.certified, among: members) ?? false
            }
        self.init(entry, isCertified: isEstablished, learned: learned)
    }

    /// Returns whether this entry is better evidence than `other` of the same change. A daemon
    /// rewrites its claims when it starts, and the earliest entry best shows the order of events.
    package func precedes(_ other: JournalEntry) -> Bool {
        (entry.instance, entry.version) < (other.entry.instance, other.entry.version)
    }
}

extension [JournalEntry] {
    /// The entries that record saves.
    package var saves: [NewsroomEntry] { filter { $0.claim.savedRevision != nil }.map(\.entry) }
}

extension NewsroomState {
    /// Journals an entry if it changes what is known about its claim. A claim that is merely
    /// rewritten, after a restart or above collected tombstones, is not a change.
    func journal(
        _ entry: NewsroomEntry, from before: Contender?, to after: Contender, _ out: inout Outbox
    ) {
        let isKnown =
            before.map {
                $0.claim.id == after.claim.id && $0.claim.status == after.claim.status
                    && $0.isEstablished == after.isEstablished
            } ?? false
        guard !isKnown else { return }
        let change = JournalEntry(entry, isCertified: after.isEstablished, learned: now.wall)
        if let change { out.journal.append(change) }
    }

    /// Returns whether a claim without an end in the journal may still be held, as far as this node
    /// knows. No end is recorded when the claimant is removed, or drops a claim that is older than
    /// the horizon.
    public func mayStillBeHeld(_ claim: Claim) -> Bool {
        guard roster.members[claim.member] != nil else { return false }
        guard replica.namespaces[claim.member]?.current != nil else { return true }
        return lockTable.claim(of: claim.article, by: claim.member)?.id == claim.id
    }
}
