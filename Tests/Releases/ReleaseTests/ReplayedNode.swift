import Newsroom
import Redux
import Replication
import Testing
import Wire

/// Today's store in the place of a recording's observer: it receives what that daemon received, at
/// the recorded times. Its writes succeed at once, and the messages that it sends are discarded.
final class ReplayedNode {
    private let traffic: RecordedTraffic
    private let store: Store<NewsroomReducer>
    private var packets: PacketCodec
    private var writes = WriteQueue()
    private let start: Int64
    private var now: Int64
    private var nextTick: Int64
    /// Every generation of the newsroom's key that the store has had.
    private(set) var keys: [UInt32: NewsroomKey] = [:]

    var state: NewsroomState { store.state }

    /// Replays the whole recording.
    init(_ traffic: RecordedTraffic) throws {
        // The observer's links before its first packet belong to `byline join`, not to its daemon.
        let items = traffic.items.drop {
            $0.kind != .packet || $0.sender != RecordedTraffic.observer
        }
        let boot = traffic.boot
        self.traffic = traffic
        start = try #require(items.first).at
        now = start
        nextTick = start
        packets = PacketCodec(newsroom: boot.newsroom, member: boot.member)
        let identity = try traffic.identity(of: RecordedTraffic.observer)
        store = Store(
            NewsroomState(
                member: boot.member, newsroom: boot.newsroom, at: Self.time(start, since: start)),
            reducer: NewsroomReducer(signing: Signer(identity: identity, newsroom: boot.newsroom)))
        dispatch(.started(boot))
        for item in items {
            advance(to: item.at)
            try receive(item)
        }
    }

    private static func time(_ wall: Int64, since start: Int64) -> Time {
        Time(
            monotonic: Moment(milliseconds: wall - start),
            wall: WallTime(millisecondsSinceEpoch: wall))
    }

    private func advance(to time: Int64) {
        while nextTick <= time {
            now = max(now, nextTick)
            nextTick += NewsroomLimits.tick.milliseconds
            dispatch(.tick)
        }
        now = max(now, time)
    }

    private func receive(_ item: RecordedTraffic.Item) throws {
        let isOwn = item.sender == RecordedTraffic.observer
        let isToObserver = item.receiver == RecordedTraffic.observer
        let peer = isOwn ? item.receiver : item.sender
        let endpoint = Endpoint(host: "10.77.0.\(peer)", port: 7947)
        let link = LinkID(item.link)
        switch item.kind {
        case .packet where !isOwn:
            guard let envelope = try open(item.payload()) else { return }
            dispatch(.datagram(try decode(envelope), from: endpoint))
        case .open where isOwn || isToObserver:
            let member = try traffic.identity(of: peer).member
            dispatch(.linkUp(link, member, endpoint, isDialled: isOwn))
        case .frame where isToObserver:
            dispatch(.message(link, try decode(item.payload())))
        case .frame where isOwn:
            // Whether and when the observer voted depends on timing that a replay lacks.
            let message = try decode(item.payload())
            if case .facts = message { dispatch(.message(link, message)) }
        case .close where isOwn || isToObserver:
            dispatch(.linkDown(link))
        default: break
        }
    }

    private func open(_ packet: [UInt8]) throws -> [UInt8]? {
        do {
            return try packets.open(packet, ownInstance: store.state.node.instance)
        } catch WireError.unknownSender, WireError.otherKey {
            // The packet arrived before the facts about its sender or its key, or after its
            // sender's removal. A daemon drops it too.
            return nil
        }
    }

    private func decode(_ envelope: [UInt8]) throws -> Message {
        try packets.decode(envelope, from: .member) { statement in
            store.ask { $0.knows(statement) }
        }
    }

    private func dispatch(_ action: Action) {
        let time = Self.time(now, since: start)
        store.dispatch(TimedAction(at: time, action)) { _, effects in
            let key = store.state.membership.keyring.newsroomKey
            if let key { keys[key.generation] = key }
            packets.update(
                roster: store.state.facts.rosterDigest, store.state.roster.orderedIDs,
                instance: store.state.node.instance, key: key, at: time.monotonic)
            for effect in effects {
                if case .write(let write, let records) = effect { writes.add(write, records) }
                if case .gather = effect { store.enqueue(TimedAction(at: time, .gathered)) }
            }
            if writes.begin() != nil {
                store.enqueue(TimedAction(at: time, writes.end(isWritten: true)))
            }
        }
    }
}
