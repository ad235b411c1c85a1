internal import Replication

/// The evidence that peers hear this node: a beacon that echoes one of its own, or a completed
/// handshake. Hearing others proves nothing, because a network can fail in one direction.
struct Acknowledgements: Hashable, Sendable {
    /// When each peer last proved that it hears this node.
    private var times: [MemberID: Moment] = [:]
    private var newest = Moment.distantPast
    /// The newest evidence from a companion, which counts only through `countCompanions`.
    private var newestOfCompanions = Moment.distantPast
    /// Whether any peer has recently proved that it hears this node.
    private(set) var isHeard = false
    /// Whether a majority of the voters has done so (policy `quorum`).
    private(set) var isHeardByMajority = false
    /// The time until which a recount of the same voters gives the same result.
    private var countValid = Moment.distantPast
    /// The voters that were counted. In a newsroom of format 1 they can change within one
    /// configuration, as its members' facts arrive.
    private var counted: [MemberID] = []
    private var lastChallenge = Moment.distantPast

    /// Records evidence. Returns true if no peer was hearing this node before.
    mutating func record(_ peer: MemberID, at time: Moment) -> Bool {
        times[peer] = max(times[peer] ?? time, time)
        newest = max(newest, time)
        if !isHeardByMajority { countValid = .distantPast }
        defer { isHeard = true }
        return !isHeard
    }

    mutating func recordCompanion(at time: Moment) {
        newestOfCompanions = max(newestOfCompanions, time)
    }

    /// Counts the companions' evidence like a colleague's, unless it is older than `oldest`.
    mutating func countCompanions(since oldest: Moment) {
        guard newestOfCompanions >= oldest else { return }
        newest = max(newest, newestOfCompanions)
        isHeard = true
    }

    /// Stops counting a peer towards a majority, after it said goodbye or was removed.
    mutating func forget(_ peer: MemberID) {
        times[peer] = nil
        countValid = .distantPast
    }

    mutating func expire(before oldest: Moment) { isHeard = isHeard && newest >= oldest }

    mutating func countMajority(
        of voters: Configuration, as member: MemberID, within span: Span, at now: Moment
    ) {
        guard now > countValid || voters.voters != counted else { return }
        counted = voters.voters
        let ends = voters.voters.compactMap { $0 == member ? .never : times[$0].map { $0 + span } }
        let valid = ends.filter { $0 >= now }.sorted(by: >)
        isHeardByMajority = valid.count >= voters.majority
        countValid = isHeardByMajority ? valid[voters.majority - 1] : .never
    }

    /// Returns whether it is time to request evidence over links, because multicast brought none.
    mutating func beginChallenge(every period: Span, at now: Moment) -> Bool {
        guard now >= lastChallenge + period else { return false }
        lastChallenge = now
        return true
    }

    /// Returns whether a peer's evidence, or everyone's if `peer` is nil, is older than `oldest`.
    func isOverdue(_ peer: MemberID?, before oldest: Moment) -> Bool {
        (peer.map { times[$0] ?? .distantPast } ?? newest) < oldest
    }
}
