public import Newsroom

/// The parameters that fully determine a run.
public struct Options: Sendable {
    /// The seed for all random choices.
    public var seed: UInt64
    /// The number of initial members. Nil picks 3 to 8 at random.
    public var nodes: Int?
    /// The duration of the fault phase. Nil picks 15, 30 or 60 seconds at random.
    public var minutes: Double?
    public var policy: LockPolicy
    public var faults: FaultKinds
    /// A planted bug that the run should detect.
    public var bug: PlantedBug?
    /// How statements are signed.
    public var signatures = Signatures.keyedHash
    /// Whether the trace hash also covers answers, events, records and the journal, which is slow.
    public var hashesEffects = false
    /// Whether programs also open and close sessions. This changes the run of a seed.
    public var hasSessions = false
    /// Whether editors also wait in line, ask, answer and give. This changes the run of a seed.
    public var hasLines = false
    /// Whether editors also type, save and fail to save. This implies `hasSessions` and `hasLines`.
    public var hasWriters = false
    /// Whether agents work beside the editors. This implies `hasSessions` and `hasLines`.
    public var hasAgents = false
    /// Whether daemons also keep and sync journals. This changes the run of a seed.
    public var hasHistory = false
    /// Whether the first members joined under format 1. This changes the run of a seed.
    public var isUpgraded = false
    /// Whether the newsroom has a hub, and an editor with several daemons who may work at another
    /// site (`advisory` policy). This changes the run of a seed.
    public var hasSites = false
    /// Whether to simulate an ordinary working week instead of injecting faults.
    public var isWorkingWeek = false
    /// Whether to simulate a year with staff turnover instead of injecting faults.
    public var isWorkingYear = false
    /// Whether each daemon starts with the addresses of all others.
    var knowsAddresses = false
    /// The interval between mDNS announcements.
    var discoveryPeriod = Delay.seconds(5)

    public init(seed: UInt64, policy: LockPolicy = .advisory, faults: FaultKinds = .all) {
        self.seed = seed
        self.policy = policy
        self.faults = faults
    }
}

/// The signature scheme for statements in a run. Facts always have real signatures.
public enum Signatures: Sendable {
    /// Ed25519, as in production.
    case ed25519
    /// A keyed hash, which is sixty times as fast.
    case keyedHash
}

public struct Violation: Sendable, CustomStringConvertible {
    public let invariant: Invariant
    public let what: String
    /// When the violation was detected, in milliseconds from the start of the run.
    public let milliseconds: Int64

    public var description: String {
        "\(invariant.rawValue) at \(milliseconds) ms: \(what)"
    }
}

/// The properties that the simulator checks. See Architecture.md, Invariants.
public enum Invariant: String, Sendable, CaseIterable {
    /// The same entries and facts give the same derived state.
    case sameState = "I1"
    /// An article has at most one holder, who is a member.
    case oneHolder = "I2"
    /// A node's clock is never behind an entry that it has accepted.
    case clocks = "clocks"
    /// Under `quorum`, a term has one certificate, tenures do not overlap, and tokens rise.
    case certificates = "I3"
    /// Under `quorum`, all nodes agree on the voters, and eventually every member is a voter.
    case voters = "voters"
    /// Under `advisory`, a healed partition leaves one holder, whose token beats every rival's.
    case tokens = "I4"
    /// No honest node signs two entries with one version, reuses a stamp or breaks a promise.
    case honesty = "I5"
    /// Removed and foreign keys change nothing and read nothing.
    case strangers = "I6"
    /// An editor who loses a lock gets exactly one notice.
    case notices = "I7"
    /// A claim that the node cannot confirm is shown as unverified.
    case unverified = "I8"
    /// No node claims an orphan while a reachable peer hears the holder.
    case orphans = "I9"
    /// Memory and queues stay within their limits.
    case caps = "I10"
    /// A node permits a save only while it is connected or alone.
    case savePermission = "I12"
    /// The last revision that a node knows never goes back to an earlier one.
    case lastRevision = "I13"
    /// Only a take-over supersedes a lock that is known to be unsaved.
    case unsavedLocks = "I14"
    /// A removal changes only its target.
    case removals = "I15"
    /// Neither time nor a departure revives a claim.
    case revivals = "I16"
    /// Under `advisory`, the right editor wins a conflict, whatever the order of delivery.
    case winners = "I17"
    /// A holder who cannot fetch a write that she has missed permits no save.
    case missedWrites = "I18"
    /// Connected nodes give a new page the same application actions: those of the last day.
    case sameActions = "I19"
    /// Each editor of a fork gets one notice, which stays until she has seen it.
    case forks = "I20"
    /// Two members who had a link meet again without multicast, whichever starts first.
    case meetings = "I21"
    /// A holder is told of a colleague's work on her article, and only of such work.
    case colleaguesWork = "colleague's work"
    /// Each part of the claim layer keeps the invariant that its type states.
    case claimState = "claim state"
    /// "Saved" is reported only for a save that happened.
    case reportedSaves = "saves"
    /// On a healthy network an editor is not kept from saving her article.
    case usefulness = "usefulness"
    /// Once faults stop, the nodes converge in time.
    case liveness = "liveness"
    /// The production rule agrees with the oracle.
    case oracle = "oracle"
    /// Application actions are delivered once, in order.
    case actions = "actions"
    /// A session's claims are released on time, and not earlier.
    case sessions = "sessions"
    /// An exclusive session shares nothing, and an agent's ask never takes a person's lock.
    case agents = "agents"
    /// No waiter is lost, and an offered article goes only to its recipient.
    case lines = "lines"
    /// Two machines with one key do not affect other members.
    case clones = "clones"
    /// No older copy overwrites the last holder's save.
    case revisions = "revisions"
    /// A request that was reported as failed has no effect.
    case refused = "refused"
    /// A claim leaves the machine before its request is answered.
    case effectOrder = "effect order"
    /// Only fresh beacons from an instance that is proven live count as signs of life.
    case beacons = "beacons"
    /// Every member's journal has each change that any member recorded, with its signature.
    case history = "history"
}
