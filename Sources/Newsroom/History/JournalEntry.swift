public import Replication

/// One change of a claim, with the signed entry by which this node learned of it.
public struct JournalEntry: Hashable, Sendable {
    /// What the member signed: the evidence.
    public let entry: NewsroomEntry
    /// What it says of the article.
    public let claim: Claim
    /// Whether a majority of the roster had acknowledged the claim, as this node judged then.
    public let isCertified: Bool
    /// When this node learned of it, by its wall clock.
    public let learned: WallTime

    /// A change by its parts; nil unless the entry is about a claim.
    public init?(_ entry: NewsroomEntry, isCertified: Bool, learned: WallTime) {
        guard case .claim(let claim) = entry.payload.body else { return nil }
        self.entry = entry
        self.claim = claim
        self.isCertified = isCertified
        self.learned = learned
    }

    /// A change that another member's journal told, once all signatures hold; nil unless the entry
    /// is about a claim, and of one of `members`, whose acks count, too, where `policy` asks for a
    /// certificate.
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

    /// Whether this entry tells the change better than `other`, which tells the same: a daemon that
    /// starts writes its claims again, and the first entry tells best what came before what.
    package func precedes(_ other: JournalEntry) -> Bool {
        (entry.instance, entry.version) < (other.entry.instance, other.entry.version)
    }
}

extension [JournalEntry] {
    /// The entries that record saves.
    package var saves: [NewsroomEntry] { filter { $0.claim.savedRevision != nil }.map(\.entry) }
}

extension NewsroomState {
    /// Has an entry journaled if it changes what is known of its claim. The same claim written
    /// again, by a restarted daemon or above collected tombstones, is no change.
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

    /// Whether a claim that nothing in the journal ended stands, as far as this node can tell:
    /// there is no word of the end when a claimant is removed, or drops what it claimed beyond the
    /// horizon ago.
    public func mayStand(_ claim: Claim) -> Bool {
        guard roster.members[claim.member] != nil else { return false }
        guard replica.namespaces[claim.member]?.current != nil else { return true }
        return lockTable.claim(of: claim.article, by: claim.member)?.id == claim.id
    }
}
