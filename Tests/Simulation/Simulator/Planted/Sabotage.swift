internal import Newsroom
internal import Redux
internal import Replication
internal import Wire

typealias Sabotage = Middleware<NewsroomState, TimedAction, Effect>

extension Simulation {
    /// Returns the middleware that makes a node behave as if it had the planted bug.
    func sabotage(of host: Host) -> [Sabotage] {
        switch bug {
        case .ackTwiceInATerm: [Simulation.acknowledgingAll]
        case .promiseRecordedAfterItsAck:
            [Simulation.trustingTheDisk { if case .promise = $0 { true } else { false } }]
        case .rosterChangedBeforeItsDisk:
            [Simulation.trustingTheDisk { if case .fact = $0 { true } else { false } }]
        case .suspendUnnoticed: [Simulation.sleepingClock()]
        case .noticeSentTwice: [Simulation.transformingEffects { $0.isLoss ? [$0, $0] : [$0] }]
        case .doneAnsweredAsRefused: [Simulation.transformingEffects { [$0.deniedIfHeld] }]
        case .revisionsNotStored: [Simulation.transformingEffects { [$0.withoutRevisions] }]
        case .colleaguesSaveUnreported: [Simulation.transformingEffects { [$0.withoutSaveNotices] }]
        case .forkOfRunsUnreported: [Simulation.transformingEffects { $0.isForkOfRuns ? [] : [$0] }]
        case .noticeNotSent: [Simulation.transformingEffects { $0.isLoss ? [] : [$0] }]
        case .actionTwice: [Simulation.transformingEffects { $0.isAction ? [$0, $0] : [$0] }]
        case .answerBeforeSending: [Simulation.answeringFirst]
        case .actionOutOfOrder: [Simulation.reversingActions]
        case .digestOffByOne: [Simulation.droppingFirstDeltaEntry]
        default:
            incomingSabotage.map { [Simulation.transformingInput($0)] } ?? bug.map {
                [$0.changingActions(signer: host.signer)]
            } ?? []
        }
    }

    /// The nodes' signature verifier: Ed25519 or its substitute, or none if that bug is planted.
    var verifier: any SignatureVerifier {
        if options.signatures == .ed25519 { return Ed25519Verifier() }
        return bug == .unverifiedEntries ? NoVerifier() : KeyedHash()
    }

    /// Decodes an envelope and skips the statements that the node already knows. Bugs that accept
    /// old statements skip nothing.
    func decode(
        _ envelope: [UInt8], _ process: Process, from sender: Sender
    ) throws(WireError) -> Message {
        let takesInAll = bug == .instanceNotCompared || bug == .beaconReplayAccepted
        return try process.packets.decode(envelope, from: sender) { statement in
            !takesInAll && process.ask { $0.knows(statement) }
        }
    }

    /// Acknowledges every incoming claim, even if the store has promised the term to another.
    private static var acknowledgingAll: Sabotage {
        { state, timed, next in
            var effects = next(timed)
            for entry in timed.action.receivedMessage?.carriedEntries ?? [] {
                guard case .claim(let claim) = entry.payload.body, claim.isHeld,
                    let promised = state().locking.claims.promises[claim.article]?[
                        claim.term],
                    promised != claim.id
                else { continue }
                let ack = PlainAck(article: claim.article, claim: claim.id)
                effects.append(.multicast(.plainAcks([ack], by: state().member)))
            }
            return effects
        }
    }

    /// Treats a record as durable as soon as its write is submitted.
    private static func trustingTheDisk(with isTrusted: @escaping (Record) -> Bool) -> Sabotage {
        let disk = TrustedDisk()
        return { _, timed, next in
            switch timed.action {
            case .written(let write, _) where write <= disk.trusted: return []
            case .refused(let write, _) where write <= disk.trusted: return []
            default: break
            }
            var effects = next(timed)
            for case .write(let write, let records) in effects {
                disk.pending += records
                guard records.contains(where: isTrusted) else { continue }
                disk.trusted = write
                effects += next(TimedAction(at: timed.time, .written(write, disk.pending)))
                disk.pending = []
            }
            return effects
        }
    }

    /// Simulates a monotonic clock that stops during a suspend.
    private static func sleepingClock() -> Sabotage {
        let clock = StoppedClock()
        return { state, timed, next in
            let read = timed.time.monotonic.milliseconds - clock.slept
            let gap = read - state().now.monotonic.milliseconds
            let step = gap > NewsroomLimits.goneAfter.milliseconds ? 1 : gap
            clock.slept += gap - step
            let moment = Moment(milliseconds: timed.time.monotonic.milliseconds - clock.slept)
            return next(
                TimedAction(at: Time(monotonic: moment, wall: timed.time.wall), timed.action))
        }
    }

    // MARK: Outgoing effects

    private static func transformingEffects(_ change: @escaping (Effect) -> [Effect]) -> Sabotage {
        { _, timed, next in next(timed).flatMap(change) }
    }

    private static var answeringFirst: Sabotage {
        { _, timed, next in
            let effects = next(timed)
            return effects.filter(\.isAnswer) + effects.filter { !$0.isAnswer }
        }
    }

    private static var reversingActions: Sabotage {
        { _, timed, next in
            let effects = next(timed)
            var actions = effects.filter(\.isAction)
            return effects.map { $0.isAction ? actions.removeLast() : $0 }
        }
    }

    private static var droppingFirstDeltaEntry: Sabotage {
        transformingEffects { effect in
            guard case .send(.deltas(let deltas), let links) = effect else { return [effect] }
            let fewer = deltas.map { delta in
                NewsroomDelta(
                    member: delta.member, instance: delta.instance, from: delta.from,
                    upTo: delta.upTo, entries: Array(delta.entries.dropFirst()))
            }
            return [.send(.deltas(fewer), to: links)]
        }
    }
}

/// The total time for which a clock was stopped, in milliseconds.
private final class StoppedClock {
    var slept: Int64 = 0
}

/// The writes that a node wrongly treats as durable.
private final class TrustedDisk {
    var trusted: UInt64 = 0
    var pending: [Record] = []
}

/// A verifier that accepts any signature.
struct NoVerifier: SignatureVerifier {
    func verify(
        _ signature: [UInt8], over content: [UInt8], by member: MemberID
    ) throws(WireError) {}
}

extension Effect {
    fileprivate var isLoss: Bool {
        if case .notify(.lost) = self { true } else { false }
    }

    fileprivate var isAnswer: Bool {
        if case .answer = self { true } else { false }
    }

    fileprivate var isAction: Bool {
        if case .notify(.action) = self { true } else { false }
    }

    fileprivate var isForkOfRuns: Bool {
        guard case .notify(.revisionForked(let fork)) = self else { return false }
        return fork.own.base?.name != fork.other.base?.name
    }

    /// A write without the records from which a restart learns of colleagues' saves.
    fileprivate var withoutRevisions: Effect {
        guard case .write(let write, let records) = self else { return self }
        let kept = records.filter {
            switch $0 {
            case .memory(.save), .memory(.peerEntries): false
            default: true
            }
        }
        return .write(write, kept.isEmpty ? [.memory(.savesImported)] : kept)
    }

    /// A write without the notices that stand for a save, and not for a real release.
    fileprivate var withoutSaveNotices: Effect {
        guard case .write(let write, let records) = self else { return self }
        let kept = records.filter { record in
            guard case .notice(let notice) = record,
                case .overlapped(let release, _) = notice.announcement
            else { return true }
            return release.releasedAt != nil
        }
        return .write(write, kept.isEmpty ? [.memory(.savesImported)] : kept)
    }

    /// The effect, with a successful claim's answer changed to report that it had no effect.
    fileprivate var deniedIfHeld: Effect {
        guard case .answer(let request, .held) = self else { return self }
        return .answer(request, .diskRefused(isDone: false))
    }
}
