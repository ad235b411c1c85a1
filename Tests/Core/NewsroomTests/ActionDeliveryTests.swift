import Newsroom
import Redux
import Replication
import Testing
import Wire

/// How one store delivers the actions of an author who may be dishonest.
@Suite struct ActionDeliveryTests {
    private let store: Store<NewsroomReducer>
    private let author: Signer
    private let authorID: MemberID
    private let type: Text

    init() throws {
        let founding = Founding.shared
        let identity = founding.identities[0]
        let start = Time(monotonic: Moment(milliseconds: 0), wall: .unknown)
        store = founding.store(of: identity, at: start)
        author = Signer(identity: founding.identities[1], newsroom: founding.newsroom)
        authorID = founding.identities[1].member
        type = try Text("chat/said", limit: 128)
        let boot = Boot(
            member: identity.member, newsroom: founding.newsroom, facts: founding.facts(3))
        for effect in dispatch(.started(boot)) {
            if case .write(let write, let records) = effect {
                _ = dispatch(.written(write, records))
            }
        }
    }

    private func dispatch(_ action: Action, at milliseconds: Int64 = 0) -> [Effect] {
        let time = Time(monotonic: Moment(milliseconds: milliseconds), wall: .unknown)
        return store.dispatch(TimedAction(at: time, action))
    }

    private func action(_ stamp: UInt64) -> ApplicationAction {
        ApplicationAction(
            id: StampID(lamport: LamportStamp(clamping: stamp), member: authorID), type: type,
            payload: [], emitted: .unknown)
    }

    private func presence(nonce: UInt64 = 1, version: UInt64 = 1) -> NewsroomEntry {
        author.sign(
            .presence(Presence(base: Version(version))), key: .presence,
            instance: Instance(start: LamportStamp(clamping: 1), nonce: nonce),
            version: Version(version), lamport: LamportStamp(clamping: 2))
    }

    private func entry(
        _ stamp: UInt64, slot: UInt16, version: UInt64, nonce: UInt64 = 1
    ) throws -> NewsroomEntry {
        author.sign(
            .action(action(stamp)), key: .action(try #require(ActionSlot(slot))),
            instance: Instance(start: LamportStamp(clamping: 1), nonce: nonce),
            version: Version(version), lamport: LamportStamp(clamping: stamp + 1))
    }

    /// Returns the stamps of the actions that are delivered when these entries arrive.
    private func deliveries(_ entries: [NewsroomEntry]) -> [UInt64] {
        let endpoint = Endpoint(host: "10.0.0.2", port: 7_947)
        let time = Time(monotonic: Moment(milliseconds: 0), wall: .unknown)
        let effects = store.settle(.datagram(.entries(entries), from: endpoint), at: time)
        return effects.compactMap { effect in
            if case .notify(.action(let action)) = effect { action.id.lamport.value } else { nil }
        }
    }

    @Test func `an action that arrives early is delivered once the earlier ones arrive`() throws {
        #expect(
            deliveries([
                presence(), try entry(10, slot: 0, version: 2), try entry(13, slot: 3, version: 5),
            ]) == [10])
        #expect(deliveries([try entry(12, slot: 2, version: 4)]).isEmpty)
        #expect(deliveries([try entry(11, slot: 1, version: 3)]) == [11, 12, 13])
        #expect(deliveries([try entry(12, slot: 2, version: 4)]).isEmpty, "not again")
    }

    @Test func `an action that is overwritten before its delivery is skipped`() throws {
        #expect(deliveries([presence(), try entry(11, slot: 0, version: 3)]).isEmpty)
        #expect(deliveries([try entry(12, slot: 0, version: 4)]).isEmpty)
        #expect(deliveries([try entry(10, slot: 1, version: 2)]) == [10, 12])
    }

    @Test func `when a restarted author resends its actions, only new ones are delivered`() throws {
        #expect(
            deliveries([
                presence(), try entry(10, slot: 0, version: 2), try entry(11, slot: 1, version: 3),
            ]) == [10, 11])
        let again = [
            try entry(12, slot: 2, version: 4, nonce: 2),
            try entry(10, slot: 0, version: 2, nonce: 2),
            try entry(11, slot: 1, version: 3, nonce: 2), presence(nonce: 2),
        ]
        #expect(deliveries(again) == [12])
    }

    @Test func `an action whose stamp is not above its author's last one is skipped`() throws {
        #expect(
            deliveries([
                presence(), try entry(10, slot: 0, version: 2), try entry(10, slot: 1, version: 3),
                try entry(9, slot: 2, version: 4), try entry(11, slot: 3, version: 5),
            ]) == [10, 11])
    }

    @Test func `an action is confirmed and multicast only after it is on disk`() throws {
        let effects = dispatch(.command(RequestID(1), .emit(type, [1, 2])))
        guard case .ownAction(let action)? = effects.records.first, effects.count == 1 else {
            Issue.record("\(effects)")
            return
        }
        #expect(action.payload == [1, 2])
        let version = store.state.log.version
        let said = dispatch(try #require(effects.outcome(isWritten: true)))
        let slot = try #require(ActionSlot(0))
        let entry = try #require(store.state.log.replica.entry(store.state.member, .action(slot)))
        #expect(entry.version == version.next)
        #expect(
            said == [
                .multicast(.entries([entry])), .answer(RequestID(1), .emitted(action.id)),
                .notify(.action(action)),
            ])
        #expect(store.state.log.deliveredActions == [action])
    }

    @Test func `the oldest actions expire when new ones exceed the byte limit`() throws {
        let size = NewsroomLimits.actionPayloadBytes
        let room = NewsroomLimits.actionWindowBytes / (size + type.utf8.count)
        for number in 0..<room + 3 {
            let payload = Array(repeating: UInt8(number), count: size)
            let command = Action.command(RequestID(UInt64(number)), .emit(type, payload))
            _ = store.settle(command, at: Time(monotonic: Moment(milliseconds: 0), wall: .unknown))
        }
        let kept = (0..<room + 3).map { number in
            ActionSlot(UInt16(number)).flatMap {
                store.state.log.replica.entry(store.state.member, .action($0))?.payload.body
            }
        }
        #expect(kept.prefix(3) == [.expiredAction, .expiredAction, .expiredAction])
        #expect(kept.dropFirst(3).allSatisfy { if case .action = $0 { true } else { false } })
        #expect(
            store.state.log.deliveredActions.map { $0.payload[0] }
                == (3..<UInt8(room + 3)).map(\.self))
    }

    @Test func `an action whose write failed is published once a retry succeeds`() throws {
        let effects = dispatch(.command(RequestID(1), .emit(type, [])))
        let version = store.state.log.version
        let refused = dispatch(try #require(effects.outcome(isWritten: false)))
        #expect(refused == [.answer(RequestID(1), .diskRefused(isDone: true))])
        #expect(store.state.log.version == version)
        guard case .write(let write, let records)? = dispatch(.tick, at: 2_000).last else {
            Issue.record("the disk is not asked again")
            return
        }
        _ = dispatch(.written(write, effects.records + records), at: 2_000)
        #expect(store.state.log.version > version)
    }

    @Test func `a restarted daemon keeps its stored actions, but does not multicast them`() throws {
        var boot = Boot(
            member: store.state.member, newsroom: store.state.membership.newsroom,
            facts: Founding.shared.facts(3))
        boot.ceiling = LamportStamp(clamping: 5_000)
        boot.ownActions = (1...3).map { stamp in
            ApplicationAction(
                id: StampID(
                    lamport: LamportStamp(clamping: stamp), member: store.state.member),
                type: type, payload: [], emitted: .unknown)
        }
        let time = Time(monotonic: Moment(milliseconds: 0), wall: .unknown)
        let started = store.settle(.started(boot), at: time)
        let sent = started.compactMap { effect -> [NewsroomEntry]? in
            if case .multicast(.entries(let entries)) = effect { return entries }
            return nil
        }.flatMap { $0 }
        #expect(sent.map(\.key) == [.presence])
        let slot = try #require(ActionSlot(2))
        let kept = store.state.log.replica.entry(store.state.member, .action(slot))
        #expect(kept?.payload.body == .action(boot.ownActions[2]))
        #expect(
            store.state.log.deliveredActions == boot.ownActions, "for subscribers that come now")
    }

    @Test func `an action whose payload or type is too long is refused`() throws {
        let long = Array(repeating: UInt8(1), count: NewsroomLimits.actionPayloadBytes + 1)
        #expect(
            dispatch(.command(RequestID(1), .emit(type, long)))
                == [.answer(RequestID(1), .full(limit: NewsroomLimits.actionPayloadBytes))])
        let longType = try Text(String(repeating: "t", count: 129), limit: 1_000)
        #expect(
            dispatch(.command(RequestID(2), .emit(longType, [])))
                == [.answer(RequestID(2), .full(limit: NewsroomLimits.actionTypeBytes))])
    }
}
