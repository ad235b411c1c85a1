public import Newsroom

/// A deliberate bug that a run must detect, which tests the simulator itself.
///
/// Most bugs are injected at the boundary between the production code and the simulation: a node's
/// input or output is changed to match what the bug would cause. A bug inside a decision is
/// injected as a wrong value in the `LockRules` passed to the reducer.
public enum PlantedBug: String, CaseIterable, Sendable {
    // Lock rules.
    case highestStampWins, establishedEvictedByLowerStamp, withdrawalForgotten, restampForgotten
    case tokenAloneCompared, standingIgnored
    case ackTwiceInATerm
    case quorumPendingCounts, quorumUnnamedTenure, quorumOpenPromiseIgnored
    // Replication.
    case instanceNotCompared, tombstoneFloorIgnored, lamportNotMerged, digestOffByOne
    case relaysRunOpened, relaysOmissionBelieved, relayedEntriesDropped, unverifiedEntries
    // Durability.
    case promiseNotDurable, promiseRecordedAfterItsAck, ceilingNotReserved
    case quorumWordBeforeItsDisk, doneAnsweredAsRefused, rosterChangedBeforeItsDisk
    // Membership.
    case removalKeepsNothing
    // Notifications.
    case noticeSentTwice, noticeNotSent, actionOutOfOrder, actionTwice, answerBeforeSending
    // Limits on a single member.
    case clockUnbounded
    // Failure detection.
    case beaconReplayAccepted, unprovenInstanceHeard, orphanJudgedFromOwnHearingOnly
    case suspendUnnoticed, cutOffShownAsHeld, twinReportIgnored
    // Permission to save.
    case hearingTakenForBeingHeard, knownNetworksIgnored, revisionsNotStored
    case firewallTakenForCrash, hotspotTakenForOffice, missedWriteIgnored, revisionNotCompared
    // Unsaved changes.
    case unsavedOrphanClaimed, failureTakenForSave
    // The wait line.
    case offerIgnored
    // Sessions.
    case oneSessionEndsClaim
    // Agents.
    case exclusiveClaimShared, agentAskTakenForPerson

    /// A one-line description of the bug.
    public var summary: String { row.summary }
    /// The invariant that the bug must violate.
    public var invariant: Invariant { row.invariant }
    /// The policy used to search for the bug.
    public var policy: LockPolicy { row.policy }
    /// Whether the bug appears only when editors wait in line.
    var needsLines: Bool {
        self == .offerIgnored
    }
    /// Whether the bug appears only when programs open and close sessions.
    var needsSessions: Bool { self == .oneSessionEndsClaim }
    /// Whether the bug appears only when editors report changes.
    var needsWriters: Bool { self == .unsavedOrphanClaimed || self == .failureTakenForSave }
    /// Whether the bug appears only when agents work beside the editors.
    var needsAgents: Bool { self == .exclusiveClaimShared || self == .agentAskTakenForPerson }
    /// Whether the search uses the working-week scenario.
    public var needsWorkingWeek: Bool {
        [.hearingTakenForBeingHeard, .knownNetworksIgnored, .revisionsNotStored].contains(self)
    }
    /// The faults injected during the search.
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
            .restampForgotten, .tokenAloneCompared, .ackTwiceInATerm,
            .quorumPendingCounts, .quorumUnnamedTenure, .quorumOpenPromiseIgnored:
            lockRow
        case .instanceNotCompared, .tombstoneFloorIgnored, .lamportNotMerged, .digestOffByOne,
            .relaysRunOpened, .relaysOmissionBelieved, .relayedEntriesDropped, .unverifiedEntries:
            replicationRow
        case .offerIgnored:
            Row(
                summary: "anyone can claim an offered article", invariant: .lines,
                faults: .network)
        case .clockUnbounded:
            Row(
                summary: "a clock starts years ahead", invariant: .caps,
                faults: .byzantine)
        case .rosterChangedBeforeItsDisk:
            Row(
                summary: "a roster change takes effect before it is on disk",
                invariant: .refused, faults: .disk)
        case .removalKeepsNothing:
            Row(
                summary: "a removal voids everything that its target has signed",
                invariant: .removals, policy: .quorum, faults: .none)
        case .twinReportIgnored:
            Row(
                summary: "reports of a key that runs on two machines are ignored",
                invariant: .clones, faults: .identity)
        case .oneSessionEndsClaim:
            Row(
                summary: "an article is released when only one of its sessions has ended",
                invariant: .sessions, faults: .none)
        case .hearingTakenForBeingHeard, .knownNetworksIgnored, .revisionsNotStored: weekRow
        case .unsavedOrphanClaimed:
            Row(
                summary: "an ordinary claim takes an orphan with unsaved changes",
                invariant: .unsavedLocks, faults: .process)
        case .failureTakenForSave:
            Row(
                summary: "a failed save counts as a save", invariant: .reportedSaves,
                faults: .none)
        case .exclusiveClaimShared, .agentAskTakenForPerson: agentRow
        case .standingIgnored:
            Row(
                summary: "a holder with the better standing withdraws", invariant: .winners,
                faults: .network)
        case .missedWriteIgnored:
            Row(
                summary: "a holder who cannot catch up may save", invariant: .missedWrites,
                faults: .network)
        case .revisionNotCompared:
            Row(summary: "an old copy may be saved", invariant: .revisions, faults: .none)
        case .answerBeforeSending:
            Row(summary: "a claim is answered first", invariant: .effectOrder, faults: .none)
        default: otherRow
        }
    }

    private var agentRow: Row {
        let summary =
            self == .exclusiveClaimShared
            ? "another program joins an exclusive session's claim"
            : "an agent's ask takes an idle person's lock"
        return Row(summary: summary, invariant: .agents, faults: .none)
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
                summary: "colleagues' claims and revisions are not persisted",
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
                summary: "within a term the lowest stamp beats an established claim",
                invariant: .oracle, faults: [.network, .process])
        case .withdrawalForgotten:
            Row(
                summary: "the loser does not withdraw", invariant: .notices, faults: .network)
        case .restampForgotten:
            Row(
                summary: "the winner does not claim again above its rivals' tokens",
                invariant: .tokens,
                faults: .network)
        case .tokenAloneCompared:
            Row(
                summary: "a save under another claim's equal token is permitted",
                invariant: .tokens, faults: .network)
        case .ackTwiceInATerm:
            Row(
                summary: "a second claim of a term is also acknowledged", invariant: .honesty,
                faults: .network)
        case .quorumPendingCounts:
            Row(
                summary: "a pending claim decides", invariant: .oracle, policy: .quorum,
                faults: .network)
        case .quorumUnnamedTenure:
            Row(
                summary: "voters ignore a certified held claim that is not named",
                invariant: .certificates, policy: .quorum, faults: [.network, .process])
        default:
            Row(
                summary: "voters ignore an earlier open promise",
                invariant: .certificates, policy: .quorum, faults: [.network, .process])
        }
    }

    private var replicationRow: Row {
        switch self {
        case .instanceNotCompared:
            Row(
                summary: "entries of an older instance are accepted as current",
                invariant: .liveness, faults: [.network, .process])
        case .tombstoneFloorIgnored:
            Row(
                summary: "peers keep a collected tombstone", invariant: .liveness,
                faults: .process)
        case .lamportNotMerged:
            Row(
                summary: "clocks ignore received stamps", invariant: .clocks,
                faults: .network)
        case .digestOffByOne:
            Row(
                summary: "anti-entropy omits the first missing entry",
                invariant: .liveness, faults: .network)
        case .relaysRunOpened:
            Row(
                summary: "a relay's unsigned delta starts another member's instance",
                invariant: .liveness, faults: [.network, .process, .byzantine])
        case .relaysOmissionBelieved:
            Row(
                summary: "entries that a relay omits count as deleted", invariant: .liveness,
                faults: [.network, .disk])
        case .relayedEntriesDropped:
            Row(
                summary: "relayed entries are dropped", invariant: .liveness,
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
                summary: "a promise is not persisted", invariant: .honesty,
                faults: .process)
        case .promiseRecordedAfterItsAck:
            Row(
                summary: "an ack is sent before its promise is on disk", invariant: .honesty,
                faults: .disk)
        case .quorumWordBeforeItsDisk:
            Row(
                summary: "a member sends the end of its claim before it is on disk",
                invariant: .certificates, policy: .quorum, faults: [.process, .disk])
        case .doneAnsweredAsRefused:
            Row(
                summary: "a claim takes effect, and is reported as failed",
                invariant: .refused, faults: [.process, .disk])
        case .ceilingNotReserved:
            Row(
                summary: "the clock's ceiling is never written", invariant: .honesty,
                faults: .process)
        case .noticeSentTwice:
            Row(summary: "a loss is reported twice", invariant: .notices, faults: .network)
        case .noticeNotSent:
            Row(summary: "a loss is not reported", invariant: .notices, faults: .network)
        case .actionOutOfOrder:
            Row(
                summary: "batched actions are delivered newest first", invariant: .actions,
                faults: .network)
        case .actionTwice:
            Row(summary: "an action is delivered twice", invariant: .actions, faults: .none)
        case .firewallTakenForCrash:
            Row(
                summary: "a refused dial counts as a crash although no probe can be sent",
                invariant: .savePermission, faults: .network)
        case .hotspotTakenForOffice:
            Row(
                summary: "every network with a colleague is known at once",
                invariant: .savePermission, faults: .network)
        case .beaconReplayAccepted:
            Row(
                summary: "a replayed beacon counts as a sign of life", invariant: .beacons,
                faults: .network)
        case .unprovenInstanceHeard:
            Row(
                summary: "a beacon of an unproven instance counts as a sign of life",
                invariant: .beacons, faults: [.network, .process])
        case .orphanJudgedFromOwnHearingOnly:
            Row(
                summary: "relayed beacons are ignored", invariant: .orphans,
                faults: .network)
        case .suspendUnnoticed:
            Row(
                summary: "the monotonic clock stops during a suspend",
                invariant: .unverified, faults: .process)
        default:
            Row(
                summary: "a node that hears nobody shows locks as held", invariant: .savePermission,
                faults: .network)
        }
    }
}
