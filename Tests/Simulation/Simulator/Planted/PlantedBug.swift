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
    case actionsAgeFromDelivery, colleaguesSaveUnreported, forkOfRunsUnreported
    // Limits on a single member.
    case clockUnbounded
    // Discovery.
    case storedAddressesIgnored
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
    var needsWriters: Bool {
        [.unsavedOrphanClaimed, .failureTakenForSave, .colleaguesSaveUnreported].contains(self)
    }
    /// Whether the bug appears only when agents work beside the editors.
    var needsAgents: Bool { self == .exclusiveClaimShared || self == .agentAskTakenForPerson }
    /// Whether the search uses the working-week scenario.
    public var needsWorkingWeek: Bool {
        [
            .hearingTakenForBeingHeard, .knownNetworksIgnored, .revisionsNotStored,
            .actionsAgeFromDelivery,
        ].contains(self)
    }
    /// The faults injected during the search.
    public var faults: FaultKinds { row.faults }
}

extension PlantedBug {
    struct Row {
        let summary: String
        let invariant: Invariant
        let policy: LockPolicy
        let faults: FaultKinds

        init(
            _ summary: String, _ invariant: Invariant, policy: LockPolicy = .advisory,
            faults: FaultKinds
        ) {
            self.summary = summary
            self.invariant = invariant
            self.policy = policy
            self.faults = faults
        }
    }

    var row: Row {
        switch self {
        case .highestStampWins:
            Row("within a term the highest stamp decides", .oracle, faults: .network)
        case .establishedEvictedByLowerStamp:
            Row(
                "within a term the lowest stamp beats an established claim", .oracle,
                faults: [.network, .process])
        case .withdrawalForgotten: Row("the loser does not withdraw", .notices, faults: .network)
        case .restampForgotten:
            Row(
                "the winner does not claim again above its rivals' tokens", .tokens,
                faults: .network)
        case .tokenAloneCompared:
            Row("a save under another claim's equal token is permitted", .tokens, faults: .network)
        case .standingIgnored:
            Row("a holder with the better standing withdraws", .winners, faults: .network)
        case .ackTwiceInATerm:
            Row("a second claim of a term is also acknowledged", .honesty, faults: .network)
        case .quorumPendingCounts:
            Row("a pending claim decides", .oracle, policy: .quorum, faults: .network)
        case .quorumUnnamedTenure:
            Row(
                "voters ignore a certified held claim that is not named", .certificates,
                policy: .quorum, faults: [.network, .process])
        case .quorumOpenPromiseIgnored:
            Row(
                "voters ignore an earlier open promise", .certificates, policy: .quorum,
                faults: [.network, .process])
        case .instanceNotCompared:
            Row(
                "entries of an older instance are accepted as current", .liveness,
                faults: [.network, .process])
        case .tombstoneFloorIgnored:
            Row("peers keep a collected tombstone", .liveness, faults: .process)
        case .lamportNotMerged: Row("clocks ignore received stamps", .clocks, faults: .network)
        case .digestOffByOne:
            Row("anti-entropy omits the first missing entry", .liveness, faults: .network)
        case .relaysRunOpened:
            Row(
                "a relay's unsigned delta starts another member's instance", .liveness,
                faults: [.network, .process, .byzantine])
        case .relaysOmissionBelieved:
            Row(
                "entries that a relay omits count as deleted", .liveness, faults: [.network, .disk])
        case .relayedEntriesDropped: Row("relayed entries are dropped", .liveness, faults: .network)
        case .unverifiedEntries:
            Row("signatures of statements are not verified", .strangers, faults: .byzantine)
        case .promiseNotDurable: Row("a promise is not persisted", .honesty, faults: .process)
        case .promiseRecordedAfterItsAck:
            Row("an ack is sent before its promise is on disk", .honesty, faults: .disk)
        case .ceilingNotReserved:
            Row("the clock's ceiling is never written", .honesty, faults: .process)
        case .quorumWordBeforeItsDisk:
            Row(
                "a member sends the end of its claim before it is on disk", .certificates,
                policy: .quorum, faults: [.process, .disk])
        case .doneAnsweredAsRefused:
            Row(
                "a claim takes effect, and is reported as failed", .refused,
                faults: [.process, .disk])
        case .rosterChangedBeforeItsDisk:
            Row("a roster change takes effect before it is on disk", .refused, faults: .disk)
        case .removalKeepsNothing:
            Row(
                "a removal voids everything that its target has signed", .removals, policy: .quorum,
                faults: .none)
        case .noticeSentTwice: Row("a loss is reported twice", .notices, faults: .network)
        case .noticeNotSent: Row("a loss is not reported", .notices, faults: .network)
        case .actionOutOfOrder:
            Row("batched actions are delivered newest first", .actions, faults: .network)
        case .actionTwice: Row("an action is delivered twice", .actions, faults: .none)
        case .answerBeforeSending: Row("a claim is answered first", .effectOrder, faults: .none)
        case .colleaguesSaveUnreported:
            Row(
                "only a release tells a holder of a colleague's save", .colleaguesWork,
                faults: .network)
        case .forkOfRunsUnreported:
            Row("only two saves with one base are a fork", .forks, faults: .network)
        case .actionsAgeFromDelivery:
            Row("a start makes colleagues' actions young again", .sameActions, faults: .none)
        case .clockUnbounded: Row("a clock starts years ahead", .caps, faults: .byzantine)
        case .storedAddressesIgnored:
            Row("a start forgets where the colleagues were reached", .meetings, faults: .none)
        case .beaconReplayAccepted:
            Row("a replayed beacon counts as a sign of life", .beacons, faults: .network)
        case .unprovenInstanceHeard:
            Row(
                "a beacon of an unproven instance counts as a sign of life", .beacons,
                faults: [.network, .process])
        case .orphanJudgedFromOwnHearingOnly:
            Row("relayed beacons are ignored", .orphans, faults: .network)
        case .suspendUnnoticed:
            Row("the monotonic clock stops during a suspend", .unverified, faults: .process)
        case .cutOffShownAsHeld:
            Row("a node that hears nobody shows locks as held", .savePermission, faults: .network)
        case .twinReportIgnored:
            Row(
                "reports of a key that runs on two machines are ignored", .clones, faults: .identity
            )
        case .hearingTakenForBeingHeard:
            Row("a node that hears its peers counts as connected", .savePermission, faults: .none)
        case .knownNetworksIgnored:
            Row("the first editor in the office is cut off", .usefulness, faults: .none)
        case .revisionsNotStored:
            Row("colleagues' claims and revisions are not persisted", .lastRevision, faults: .none)
        case .firewallTakenForCrash:
            Row(
                "a refused dial counts as a crash although no probe can be sent", .savePermission,
                faults: .network)
        case .hotspotTakenForOffice:
            Row(
                "every network with a colleague is known at once", .savePermission, faults: .network
            )
        case .missedWriteIgnored:
            Row("a holder who cannot catch up may save", .missedWrites, faults: .network)
        case .revisionNotCompared: Row("an old copy may be saved", .revisions, faults: .none)
        case .unsavedOrphanClaimed:
            Row(
                "an ordinary claim takes an orphan with unsaved changes", .unsavedLocks,
                faults: .process)
        case .failureTakenForSave:
            Row("a failed save counts as a save", .reportedSaves, faults: .none)
        case .offerIgnored: Row("anyone can claim an offered article", .lines, faults: .network)
        case .oneSessionEndsClaim:
            Row(
                "an article is released when only one of its sessions has ended", .sessions,
                faults: .none)
        case .exclusiveClaimShared:
            Row("another program joins an exclusive session's claim", .agents, faults: .none)
        case .agentAskTakenForPerson:
            Row("an agent's ask takes an idle person's lock", .agents, faults: .none)
        }
    }
}
