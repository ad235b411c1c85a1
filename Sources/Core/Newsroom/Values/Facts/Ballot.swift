internal import Replication

/// A voter's promise to stop acknowledging claims under a configuration, and to ignore lower
/// ballots for the next one. This is the promise of Paxos phase 1.
///
/// The fact's stamp is above every stamp and term that the voter has ever promised.
public struct Seal: Hashable, Sendable, Codable {
    public let configuration: FactID
    /// The ballot, identified by its proposer's stamp and key.
    public let ballot: StampID
    /// The claims that the voter promised or is bound by, and that have not ended.
    public let open: [OpenClaim]
    /// The voter's latest acceptance, if any.
    public let accepted: Acceptance?

    /// Creates a seal. `open` must be sorted.
    public init(
        configuration: FactID, ballot: StampID, open: [OpenClaim] = [],
        accepted: Acceptance? = nil
    ) {
        self.configuration = configuration
        self.ballot = ballot
        self.open = open
        self.accepted = accepted
    }
}

/// A voter's acceptance of the next configuration (Paxos phase 2). The proposer's own acceptance
/// serves as the proposal to the other voters.
public struct Acceptance: Hashable, Sendable, Codable {
    /// The configuration being replaced.
    public let configuration: FactID
    public let ballot: StampID
    public let next: FactID

    public init(configuration: FactID, ballot: StampID, next: FactID) {
        self.configuration = configuration
        self.ballot = ballot
        self.next = next
    }
}

extension Fact {
    /// The configuration whose successor this fact is about, or nil if it is not a reconfiguration
    /// fact.
    package var succeeding: FactID? {
        switch body {
        case .configuration(let configuration): configuration.previous
        case .seal(let seal): seal.configuration
        case .acceptance(let acceptance): acceptance.configuration
        default: nil
        }
    }
}
