public import Newsroom

/// A bug that a run is to find: the simulator is tested itself.
///
/// Most are planted where the production code meets the simulated world: what a node takes in or
/// gives out is changed to what it would be if the production code had the bug. Those in the middle
/// of a decision are a wrong value among the `LockRules` that its reducer is given.
public enum PlantedBug: String, CaseIterable, Sendable {
    // Who decides an article.
    case highestStampWins, establishedEvictedByLowerStamp, withdrawalForgotten, restampForgotten
    case tokenAloneCompared
    case ackTwiceInATerm, ackCountsAcrossRosters
    case quorumPendingCounts, quorumMinorityCertifies, quorumUnnamedTenure, quorumOpenPromiseIgnored
    // Who votes.
    case quorumAckOfAnyVoters
    // What is replicated.
    case instanceNotCompared, tombstoneFloorIgnored, lamportNotMerged, digestOffByOne
    case relaysRunOpened, relaysOmissionBelieved, relayedEntriesDropped, unverifiedEntries
    case removedMemberKept
    // What is on disk before it is acted on.
    case promiseNotDurable, promiseRecordedAfterItsAck, ceilingNotReserved
    case quorumWordBeforeItsDisk, doneAnsweredAsRefused, rosterChangedBeforeItsDisk
    // What people are told.
    case noticeSentTwice, noticeNotSent, actionOutOfOrder, actionTwice
    // What one member may do to all.
    case clockUnbounded, factsUnbounded, giftsUnbounded
    // Who is alive.
    case beaconReplayAccepted, unprovenInstanceHeard, orphanJudgedFromOwnHearingOnly
    case suspendUnnoticed, cutOffShownAsHeld, twinReportIgnored
    // Who may save, and what.
    case hearingTakenForBeingHeard, knownNetworksIgnored, revisionsNotStored
    // Unsaved changes.
    case unsavedOrphanClaimed, silenceTakenForSave
    // Whose turn it is.
    case offerIgnored, turnForgotten, turnTakenTooSoon
    // What belongs to a session.
    case newestSessionAlone

    /// What it does, in a line.
    public var summary: String { row.summary }
    /// What must be found not to hold.
    public var invariant: Invariant { row.invariant }
    /// The policy under which it is sought.
    public var policy: LockPolicy { row.policy }
    /// Whether it shows only where editors wait in line.
    var needsLines: Bool {
        self == .offerIgnored || self == .turnForgotten || self == .turnTakenTooSoon
    }
    /// Whether it shows only where programs come and go.
    var needsSessions: Bool { self == .newestSessionAlone }
    /// Whether it shows only where editors report changes.
    var needsWriters: Bool { self == .unsavedOrphanClaimed || self == .silenceTakenForSave }
    /// Whether it is sought in a working week.
    public var needsWorkingWeek: Bool {
        [.hearingTakenForBeingHeard, .knownNetworksIgnored, .revisionsNotStored].contains(self)
    }
    /// The faults under which it is sought.
    public var faults: FaultKinds { row.faults }
}

extension PlantedBug {
    struct Row {
        let summary: String
        let invariant: Invariant
        var policy = LockPolicy.advisory
        let faults: FaultKinds
    }

    var row: Row {
        switch self {
        case .highestStampWins, .establishedEvictedByLowerStamp, .withdrawalForgotten,
            .restampForgotten, .tokenAloneCompared, .ackTwiceInATerm, .ackCountsAcrossRosters,
            .quorumPendingCounts,
            .quorumMinorityCertifies, .quorumUnnamedTenure, .quorumOpenPromiseIgnored:
            lockRow
        case .instanceNotCompared, .tombstoneFloorIgnored, .lamportNotMerged, .digestOffByOne,
            .relaysRunOpened, .relaysOmissionBelieved, .relayedEntriesDropped, .unverifiedEntries,
            .removedMemberKept:
            replicationRow
        case .quorumAckOfAnyVoters:
            Row(
                summary: "acks count together, whoever voted when they were given",
                invariant: .oracle, policy: .quorum, faults: .none)
        case .offerIgnored:
            Row(
                summary: "what is left to somebody is anybody's", invariant: .lines,
                faults: .network)
        case .clockUnbounded:
            Row(
                summary: "one member's word moves a clock by any distance", invariant: .caps,
                faults: .byzantine)
        case .factsUnbounded:
            Row(
                summary: "whatever a member says of who belongs here is kept", invariant: .caps,
                faults: .byzantine)
        case .giftsUnbounded:
            Row(
                summary: "one member may fill another's hands with articles", invariant: .caps,
                faults: .byzantine)
        case .rosterChangedBeforeItsDisk:
            Row(
                summary: "a change of the roster takes effect before it is on disk",
                invariant: .refused, faults: .disk)
        case .twinReportIgnored:
            Row(
                summary: "nobody believes a member whose key runs on two machines",
                invariant: .clones, faults: .identity)
        case .turnForgotten:
            Row(
                summary: "whose turn it is does not take it", invariant: .lines, faults: .none)
        case .turnTakenTooSoon:
            Row(
                summary: "who waits, and has just started, claims what it has not heard of",
                invariant: .lines, faults: .process)
        case .newestSessionAlone:
            Row(
                summary: "an article is free once its newest session has ended",
                invariant: .sessions, faults: .none)
        case .hearingTakenForBeingHeard, .knownNetworksIgnored, .revisionsNotStored: weekRow
        case .unsavedOrphanClaimed:
            Row(
                summary: "an ordinary claim takes an orphan with unsaved changes",
                invariant: .unsavedLocks, faults: .process)
        case .silenceTakenForSave:
            Row(
                summary: "a yield that nobody answers counts as a save", invariant: .reportedSaves,
                faults: .none)
        default: otherRow
        }
    }

    private var weekRow: Row {
        switch self {
        case .hearingTakenForBeingHeard:
            Row(
                summary: "a node that hears its peers counts as connected",
                invariant: .savePermission, faults: .none)
        case .knownNetworksIgnored:
            Row(
                summary: "the first editor in the office is cut off", invariant: .usefulness,
                faults: .none)
        default:
            Row(
                summary: "colleagues' claims and revisions are kept in memory alone",
                invariant: .lastRevision, faults: .none)
        }
    }

    private var lockRow: Row {
        switch self {
        case .highestStampWins:
            Row(
                summary: "within a term the highest stamp decides", invariant: .oracle,
                faults: .network)
        case .establishedEvictedByLowerStamp:
            Row(
                summary: "within a term the lowest stamp decides, established or not",
                invariant: .oracle, faults: [.network, .process])
        case .withdrawalForgotten:
            Row(
                summary: "who lost does not withdraw", invariant: .notices, faults: .network)
        case .restampForgotten:
            Row(
                summary: "who won does not claim again above its rivals", invariant: .tokens,
                faults: .network)
        case .tokenAloneCompared:
            Row(
                summary: "a save under another claim's equal token is permitted",
                invariant: .tokens, faults: .network)
        case .ackTwiceInATerm:
            Row(
                summary: "a second claim of a term is acknowledged, too", invariant: .honesty,
                faults: .network)
        case .ackCountsAcrossRosters:
            Row(
                summary: "acks given under several rosters count together", invariant: .oracle,
                policy: .quorum, faults: .network)
        case .quorumPendingCounts:
            Row(
                summary: "a pending claim decides", invariant: .oracle, policy: .quorum,
                faults: .network)
        case .quorumMinorityCertifies:
            Row(
                summary: "half of the roster is a majority", invariant: .oracle, policy: .quorum,
                faults: .network)
        case .quorumUnnamedTenure:
            Row(
                summary: "a certified held claim that is not named stands in nobody's way",
                invariant: .certificates, policy: .quorum, faults: [.network, .process])
        default:
            Row(
                summary: "an earlier open promise stands in nobody's way",
                invariant: .certificates, policy: .quorum, faults: [.network, .process])
        }
    }

    private var replicationRow: Row {
        switch self {
        case .instanceNotCompared:
            Row(
                summary: "entries of an older run count like those of the newest",
                invariant: .liveness, faults: [.network, .process])
        case .tombstoneFloorIgnored:
            Row(
                summary: "a collected tombstone is kept by the others", invariant: .liveness,
                faults: .process)
        case .lamportNotMerged:
            Row(
                summary: "clocks do not take in what others say", invariant: .clocks,
                faults: .network)
        case .digestOffByOne:
            Row(
                summary: "anti-entropy leaves out the first entry that is lacking",
                invariant: .liveness, faults: .network)
        case .relaysRunOpened:
            Row(
                summary: "a relay's unsigned word opens a run of another member",
                invariant: .liveness, faults: [.network, .process, .byzantine])
        case .relaysOmissionBelieved:
            Row(
                summary: "what a relay leaves out is taken for dead", invariant: .liveness,
                faults: [.network, .disk])
        case .relayedEntriesDropped:
            Row(
                summary: "entries count only from their own author", invariant: .liveness,
                faults: .network)
        case .removedMemberKept:
            Row(
                summary: "what a removed member wrote stays", invariant: .strangers,
                faults: .network)
        default:
            Row(
                summary: "signatures of statements are not verified", invariant: .strangers,
                faults: .byzantine)
        }
    }

    private var otherRow: Row {
        switch self {
        case .promiseNotDurable:
            Row(
                summary: "a promise is kept in memory alone", invariant: .honesty,
                faults: .process)
        case .promiseRecordedAfterItsAck:
            Row(
                summary: "an ack leaves before its promise is on disk", invariant: .honesty,
                faults: .disk)
        case .quorumWordBeforeItsDisk:
            Row(
                summary: "a member ends its claim before its disk has it",
                invariant: .certificates, policy: .quorum, faults: [.process, .disk])
        case .doneAnsweredAsRefused:
            Row(
                summary: "a command begins before its stamps are on disk, and is then denied",
                invariant: .refused, faults: [.process, .disk])
        case .ceilingNotReserved:
            Row(
                summary: "the clock's ceiling is never written", invariant: .honesty,
                faults: .process)
        case .noticeSentTwice:
            Row(summary: "a loss is told twice", invariant: .notices, faults: .network)
        case .noticeNotSent:
            Row(summary: "a loss is not told", invariant: .notices, faults: .network)
        case .actionOutOfOrder:
            Row(
                summary: "actions that come together are told newest first", invariant: .actions,
                faults: .network)
        case .actionTwice:
            Row(summary: "an action is told twice", invariant: .actions, faults: .none)
        case .beaconReplayAccepted:
            Row(
                summary: "a beacon that was heard before is a sign of life", invariant: .beacons,
                faults: .network)
        case .unprovenInstanceHeard:
            Row(
                summary: "a beacon of a run that no link has shown is a sign of life",
                invariant: .beacons, faults: [.network, .process])
        case .orphanJudgedFromOwnHearingOnly:
            Row(
                summary: "relayed beacons are no signs of life", invariant: .orphans,
                faults: .network)
        case .suspendUnnoticed:
            Row(
                summary: "the clock that is read stands still in a suspend",
                invariant: .unverified, faults: .process)
        default:
            Row(
                summary: "who hears nobody shows locks as held", invariant: .savePermission,
                faults: .network)
        }
    }
}
