internal import Replication

/// Derives from a journal who held which article. It is a pure function of the signed entries, so
/// nodes with the same entries derive the same history, except for the times at which they learned
/// of them.
public enum History {
    /// Returns all tenures in order of their start, newest last.
    ///
    /// Stamps give the happened-before order (Lamport 1978). A release with a lower stamp than the
    /// next claim is an ordinary release, and one with a higher stamp is a withdrawal. Under the
    /// policy `quorum`, claims that were never certified are ignored. `entries` must be in the
    /// order in which this node learned of them.
    public static func tenures(of entries: [JournalEntry], under rules: LockRules) -> [PastTenure] {
        var articles: [ArticleID: [StampID: JournaledClaim]] = [:]
        for (place, entry) in entries.enumerated() {
            let claim = entry.claim
            let fresh = JournaledClaim(entry, place: place)
            articles[claim.article, default: [:]][claim.id, default: fresh].add(entry)
        }
        var tenures: [PastTenure] = []
        for claims in articles.values {  // order-free: sorted
            let counted = claims.values.filter { rules.counting($0.contender) != nil }
            tenures += ArticleHistory(counted.sorted { $0.claim.id < $1.claim.id }, rules).tenures
        }
        return tenures.sorted {
            if $0.since != $1.since { return $0.since < $1.since }
            if $0.first != $1.first { return $0.first < $1.first }
            return $0.claim.article < $1.claim.article
        }
    }
}

/// All of the journal's entries for one claim.
struct JournaledClaim {
    /// The claim as originally made, without later updates other than those of its clock.
    private(set) var claim: Claim
    private(set) var isCertified = false
    /// The change that released it.
    private(set) var release: JournalEntry?
    /// The member that the release gave the article to. It is kept even if the release was
    /// rewritten without a recipient because nobody took the article.
    private(set) var heir: MemberID?
    private(set) var changes: [JournalEntry] = []
    let learned: WallTime
    /// The journal index of the claim's first entry.
    let place: Int
    /// Whether the claim was held when this node first learned of it.
    let wasSeenHeld: Bool

    init(_ entry: JournalEntry, place: Int) {
        var claim = entry.claim
        claim.status = .held
        claim.certificate = nil
        claim.past = nil
        (claim.offer, claim.loss, claim.releasedAt, claim.context) = (nil, nil, nil, nil)
        self.claim = claim
        learned = entry.learned
        self.place = place
        wasSeenHeld = entry.claim.isHeld
    }

    mutating func add(_ entry: JournalEntry) {
        changes.append(entry)
        claim.clockCorrection = entry.claim.clockCorrection ?? claim.clockCorrection
        isCertified = isCertified || entry.isCertified
        if !entry.claim.isHeld { release = release ?? entry }
        heir = entry.claim.offer?.member ?? heir
    }

    var contender: Contender { Contender(claim: claim, isEstablished: isCertified) }
}

/// The history of one article.
struct ArticleHistory {
    /// Consecutive claims of one member that form one tenure.
    private typealias Chain = [JournaledClaim]

    private let claims: [JournaledClaim]
    /// The same claims, sorted by term and then by precedence within a term.
    private let ranked: [JournaledClaim]
    /// The lowest stamp in each suffix of `ranked`. An article may have ten thousand claims, so a
    /// search must be able to stop early.
    private let lowest: [LamportStamp]
    private let rules: LockRules

    init(_ claims: [JournaledClaim], _ rules: LockRules) {
        self.claims = claims
        self.rules = rules
        ranked = claims.sorted { first, second in
            if first.claim.term != second.claim.term { return first.claim.term < second.claim.term }
            if first.isCertified != second.isCertified { return first.isCertified }
            return first.claim.id < second.claim.id
        }
        var lowest: [LamportStamp] = []
        for claim in ranked.reversed() {
            lowest.append(min(claim.claim.id.lamport, lowest.last ?? .max))
        }
        self.lowest = lowest.reversed()
    }

    var tenures: [PastTenure] {
        let chains = chains
        return chains.enumerated().compactMap { place, chain in
            guard let first = chain.first, let last = chain.last else { return nil }
            let next = chains[(place + 1)...].lazy.compactMap(\.first)
                .first { $0.claim.id > last.claim.id }
            var end = end(of: last, next: next)
            // A holder that is away has written no release, so its successor's report counts.
            let reported = end?.by?.handover.flatMap { $0.from == last.claim.id ? $0 : nil }
            let handover = last.release.map { Handover(endOf: $0.claim) } ?? reported
            if handover?.changes != nil || handover?.note != nil { end?.handover = handover }
            return PastTenure(
                claim: last.claim, first: first.claim.id, learned: first.learned,
                changes: chain.flatMap(\.changes), end: end)
        }
    }

    /// The claims grouped into tenures. A repeated claim keeps the start time of its tenure.
    private var chains: [Chain] {
        var chains: [Chain] = []
        var newest: [MemberID: Int] = [:]
        for claim in claims {
            let member = claim.claim.member
            if let index = newest[member], let last = chains[index].last,
                last.claim.since == claim.claim.since,
                last.release.map({ $0.entry.lamport > claim.claim.id.lamport }) ?? true
            {
                chains[index].append(claim)
            } else {
                newest[member] = chains.count
                chains.append([claim])
            }
        }
        return chains
    }

    private func end(of last: JournaledClaim, next: JournaledClaim?) -> PastTenure.End? {
        let since = last.claim.began
        // A claim that expired during an absence was released at no particular time.
        guard let release = last.release, release.claim.loss?.reason != .expired else {
            if let winner = winner(over: last, before: nil) { return ending(last, won: winner) }
            if last.release != nil {
                return PastTenure.End(.unknown, by: nil, at: nil, learned: nil)
            }
            // The same member made a new claim, so it had released this one.
            guard let next, next.claim.member == last.claim.member else { return nil }
            return PastTenure.End(
                .released, by: nil, at: max(next.claim.began, since), learned: next.learned)
        }
        // A release that records a save and no loss was the editor's own act, even if an unknown
        // rival existed.
        let saved = release.claim.savedRevision
        if saved == nil || release.claim.loss != nil,
            let winner = winner(over: last, before: release.entry.lamport)
        {
            guard isWithdrawal(release.entry, of: last, for: winner) else {
                return PastTenure.End(
                    .succeeded, by: winner.claim, at: max(winner.claim.began, since),
                    learned: release.learned)
            }
            return ending(last, won: winner)
        }
        let at = min(release.learned, next?.claim.began ?? release.learned)
        return PastTenure.End(
            last.heir == nil ? .released : .given, by: nil, at: max(at, since),
            learned: release.learned, heir: last.heir,
            revision: saved?.name)
    }

    private func ending(_ last: JournaledClaim, won winner: JournaledClaim) -> PastTenure.End {
        let isNamed = winner.claim.supersedes.contains(last.claim.id)
        // If neither knew of the other, the loser held the article until it learned of the winner.
        let heard = isNamed ? nil : last.release?.learned
        return PastTenure.End(
            isNamed ? .takenOver : .lost, by: winner.claim,
            at: max(heard ?? winner.claim.began, last.claim.began),
            learned: last.release?.learned ?? winner.learned,
            revision: last.release?.claim.savedRevision?.name)
    }

    /// Returns the first claim of another member that beats `last` and was made before `stamp`.
    private func winner(
        over last: JournaledClaim, before stamp: LamportStamp?
    ) -> JournaledClaim? {
        var place = firstPlace(of: last.claim.term)
        while place < ranked.count, stamp.map({ lowest[place] < $0 }) ?? true {
            let other = ranked[place]
            let isInTime = stamp.map { other.claim.id.lamport < $0 } ?? true
            if isInTime && other.claim.member != last.claim.member,
                rules.deciding([other.contender, last.contender])?.claim.id == other.claim.id
            {
                return other
            }
            place += 1
        }
        return nil
    }

    /// Returns the first index in `ranked` whose claim has this term or a higher one.
    private func firstPlace(of term: Term) -> Int {
        var (low, high) = (0, ranked.count)
        while low < high {
            let middle = (low + high) / 2
            if ranked[middle].claim.term < term { low = middle + 1 } else { high = middle }
        }
        return low
    }

    /// Returns whether a release with a higher stamp than `winner` was a reaction to it. A release
    /// from a later run of the daemon may merely repeat an older one, unless this node saw the
    /// claim held when it learned of the winner.
    private func isWithdrawal(
        _ release: NewsroomEntry, of claim: JournaledClaim, for winner: JournaledClaim
    ) -> Bool {
        let start = release.instance.start
        if start <= claim.claim.id.lamport || winner.claim.id.lamport > start { return true }
        return claim.wasSeenHeld && claim.place < winner.place
    }
}
