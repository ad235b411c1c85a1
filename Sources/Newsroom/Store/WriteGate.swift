internal import Replication

/// Delays effects until the writes they depend on are durable. See Architecture.md, Durability.
///
/// The records of one action are one write, and writes are numbered. What rests on any of them
/// waits until all writes up to the newest are on disk. That is the whole rule for stamps,
/// promises, losses and answers: nobody waits for one record, so no order among records can be got
/// wrong.
///
/// A disk that refuses a write is asked again, in order, with all that came since (`WriteQueue`).
/// Whoever waited is told at once, and no message is sent: messages may get lost, and what others
/// lack of this node they ask for.
struct WriteGate: Hashable, Sendable {
    private struct Held: Hashable, Sendable {
        let write: UInt64
        let effect: Effect
    }

    private struct Deferred: Hashable, Sendable {
        let write: UInt64
        let request: RequestID
        let command: Command
    }

    private(set) var issued: UInt64 = 0
    /// All writes up to this one are on disk.
    private(set) var written: UInt64 = 0
    /// The last write that says what this member claims or promised.
    private var binding: UInt64 = 0
    private var held: [Held] = []
    private var commands: [Deferred] = []
    private(set) var isRefusing = false
    private(set) var retry: Moment?
    /// Own claims that are not on disk, for it refused them.
    private(set) var unsaved: Set<StampID> = []

    var hasWrittenOwnWord: Bool { binding <= written }

    /// Whether commands wait for their stamps: later ones do not overtake them.
    var defersCommands: Bool { !commands.isEmpty }

    /// The losses and answers that the editor is about to be told of, once the disk has them.
    var untold: Set<StampID> {
        Set(
            held.compactMap { waiting in
                switch waiting.effect {
                case .notify(.lost(let notice)): notice.claim
                case .notify(.answered(let heard)): heard.id
                case .notify(.revisionForked(let fork)): fork.own.id
                default: nil
                }
            })
    }

    /// Takes in the records of one action; gives what brings them to the disk.
    mutating func issue(_ records: [Record]) -> Effect? {
        guard !records.isEmpty else { return nil }
        issued += 1
        if records.contains(where: \.isBinding) { binding = issued }
        return .write(issued, records)
    }

    /// Keeps an effect until the disk has all that it rests on; gives it back if it has.
    mutating func pass(_ effect: Effect, _ rests: Outbox.Rests) -> Effect? {
        var write: UInt64 =
            switch rests {
            case .onNothing: 0
            case .onOwnWord: binding
            case .onAllWrites: issued
            }
        // Watchers are told of locks in the order in which things happened.
        if effect.isNews { write = max(write, held.last { $0.effect.isNews }?.write ?? 0) }
        guard write > written else { return effect }
        held.append(Held(write: write, effect: effect))
        return nil
    }

    mutating func hold(_ command: Command, _ request: RequestID) {
        commands.append(Deferred(write: issued, request: request, command: command))
    }

    /// All writes up to this one are on disk; gives what waited for that.
    mutating func complete(
        _ write: UInt64
    ) -> (effects: [Effect], commands: [(RequestID, Command)]) {
        precondition(write > written && write <= issued, "the disk takes writes in their order")
        written = write
        isRefusing = false
        retry = nil
        unsaved = []
        let due = take(write)
        return (due.effects, due.commands.map { ($0.request, $0.command) })
    }

    /// The disk took none of the writes up to this one; gives what is to be done all the same. No
    /// loss is kept from an editor, links are opened and closed as the state believes they are, and
    /// whoever asked hears that the disk failed.
    mutating func refuse(_ write: UInt64, at moment: Moment) -> [Effect] {
        isRefusing = true
        retry = moment + NewsroomLimits.diskPause
        let due = take(write)
        return due.effects.compactMap { effect in
            switch effect {
            case .answer(let request, _): .answer(request, .diskRefused(isDone: true))
            case .notify, .dial, .close, .gather, .journal, .surveyNetwork, .identifyNetwork: effect
            case .multicast, .send, .rotateKey, .write: nil
            }
        } + due.commands.map { .answer($0.request, .diskRefused(isDone: false)) }
    }

    mutating func noteUnsaved(_ claim: StampID) -> Bool { unsaved.insert(claim).inserted }

    mutating func endPause() { retry = nil }

    private mutating func take(_ write: UInt64) -> (effects: [Effect], commands: [Deferred]) {
        let effects = held.filter { $0.write <= write }.map(\.effect)
        held.removeAll { $0.write <= write }
        let begun = commands.filter { $0.write <= write }
        commands.removeAll { $0.write <= write }
        return (effects, begun)
    }
}

extension NewsroomState {
    /// Whether the disk refused the last write that it was given.
    public var isDiskRefusing: Bool { gate.isRefusing }

    /// Whether this write was issued and is not on disk yet.
    public func isAwaiting(write: UInt64) -> Bool { write > gate.written && write <= gate.issued }

    /// Carries a command out, or lets it wait until the disk has the stamps that it may take.
    ///
    /// What this node says waits for those. Begun before, a command would be answered as failed by
    /// a disk that refuses them, and yet be done.
    mutating func begin(_ command: Command, _ request: RequestID, _ out: inout Outbox) {
        if let token = command.claimDetails?.above, !raiseClock(to: token) {
            let limit = clock.now.advanced(by: NewsroomLimits.clockAdvance)
            return out.add(.answer(request, .tokenTooHigh(limit: limit)))
        }
        // Whoever asks for two things gets them in that order.
        let isNext = !gate.defersCommands && out.deferred.isEmpty
        let awaitsFacts = staged != nil && command.signsFacts
        guard isNext && !awaitsFacts && out.rules.hasRoom(clock, stampsOfACommand) else {
            if let ceiling = clock.reserve(for: stampsOfACommand) {
                out.write([.ceiling(ceiling)])
            }
            return out.deferred.append((request, command))
        }
        perform(command, request, &out)
    }

    /// The end of a session, or a removal, may have each own entry written anew, and again.
    private var stampsOfACommand: UInt64 {
        64 + 2 * UInt64(replica.namespaces[member]?.current?.count ?? 0)
    }

    /// Lets out what may leave now, and holds back the rest.
    mutating func release(_ out: inout Outbox) -> [Effect] {
        // Raised well ahead, so that a claim hardly ever waits for it.
        if let ceiling = clock.reserve() { out.write([.ceiling(ceiling)]) }
        precondition(
            clock.now <= clock.reserving ?? clock.reserved,
            "a stamp is above every ceiling that the disk was given")
        let write = gate.issue(out.records)
        var effects = out.released
        for (effect, rests) in out.effects {
            let rests = rest(of: effect, rests, isHeldBack: out.rules.isWordHeldBack)
            if let free = gate.pass(effect, rests) { effects.append(free) }
        }
        for (request, command) in out.deferred { gate.hold(command, request) }
        if let write { effects.append(write) }
        return effects
    }

    private func rest(of effect: Effect, _ rests: Outbox.Rests, isHeldBack: Bool) -> Outbox.Rests {
        // It is on its author's disk before anybody hears of it.
        if case .notify(.action) = effect { return .onNothing }
        // It carries no stamp, and its result is awaited only briefly.
        if case .surveyNetwork = effect { return .onNothing }
        guard clock.isDurable else { return .onAllWrites }
        guard isHeldBack, rests == .onNothing else { return rests }
        // What its owner has ended, others may promise over. Were that said first, a crash could
        // bring the ended claim back beside the one that a majority acknowledged meanwhile.
        switch effect {
        case .multicast(let message), .send(let message, _):
            return message.carriesWord(of: member) ? .onOwnWord : .onNothing
        default: return .onNothing
        }
    }

    mutating func written(_ write: UInt64, _ records: [Record], _ out: inout Outbox) {
        let wasRefusing = gate.isRefusing
        let unsaved = gate.unsaved
        let due = gate.complete(write)
        out.release(due.effects)
        for record in records {
            switch record {
            case .ceiling(let stamp): clock.reservationCompleted(stamp)
            case .promise(let article, _, let claim) where claim.member == member:
                countOwnAck(of: claim, article, &out)
            case .ownAction(let action): say(action, &out)
            default: continue
            }
        }
        for claim in unsaved.sorted() where isTrusted {
            // order-free: a claim is of one article
            let lock = lockTable.contests.values.lazy.compactMap(\.lock?.claim)
                .first { $0.id == claim }
            if let lock { out.add(.notify(.verified(lock))) }
        }
        commitStagedFacts(upTo: write, &out)
        // The acks that waited were not sent.
        if wasRefusing { acknowledgeAgain(to: nil, &out) }
        for (request, command) in due.commands { begin(command, request, &out) }
    }

    /// The disk took none of these records. A promise binds all the same, for it may be on disk.
    mutating func refused(_ write: UInt64, _ records: [Record], _ out: inout Outbox) {
        drop(.diskFailure)
        abandonStagedFacts(upTo: write, &out)
        out.release(gate.refuse(write, at: moment))
        for case .promise(let article, _, let claim) in records where claim.member == member {
            // It is everybody's word that this member holds the article, but a restart would forget
            // it: nothing is to rest on it.
            guard gate.noteUnsaved(claim), isTrusted, let lock = lockTable.lock(of: article),
                lock.id == claim
            else { continue }
            out.add(.notify(.unverified(lock)))
        }
    }

    /// Asks a refusing disk again, and notes from time to time that the daemon is alive.
    mutating func keepDurable(_ out: inout Outbox) {
        let isRetry = gate.retry.map { moment >= $0 } ?? false
        if isRetry { gate.endPause() }
        guard isRetry || pastRuns.isAliveDue(at: moment) else { return }
        pastRuns.noteAlive(at: moment)
        out.write(signsOfLife())
        savePeerCache(&out)
    }
}

extension Message {
    /// Whether it says what a member claims, or whom it votes for.
    fileprivate func carriesWord(of member: MemberID) -> Bool {
        switch self {
        case .entries(let entries): entries.contains { $0.member == member }
        case .deltas(let deltas): deltas.contains { $0.member == member }
        case .ackRefusal(let refusal): refusal.entries.contains { $0.member == member }
        case .facts(let facts): facts.contains { $0.author == member && $0.succeeding != nil }
        default: false
        }
    }
}

extension Effect {
    /// Whether watchers are told something other than an application's action.
    fileprivate var isNews: Bool {
        switch self {
        case .notify(.action): false
        case .notify: true
        default: false
        }
    }
}

extension Record {
    fileprivate var isBinding: Bool {
        switch self {
        case .ownClaim, .forgetOwnClaim, .promise: true
        case .fact(let fact): fact.succeeding != nil
        default: false
        }
    }
}
