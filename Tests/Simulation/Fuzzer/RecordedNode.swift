import Foundation
import Newsroom
import Redux
import Replication
import Storage
import Wire

/// A node in the middle of a release's recorded traffic. Each input reaches a fresh copy of it.
///
/// It accepts every signature except those of facts, so that changed statements reach the reducer.
final class RecordedNode {
    private struct Item: Decodable {
        let kind: String
        let sender, receiver: Int
        let link: UInt64
        let bytes: String
    }

    private struct Credulous: SignatureVerifier {
        func verify(_ signature: [UInt8], over content: [UInt8], by member: MemberID) {}
    }

    private static let observer = 3
    private static let endpoint = Endpoint(host: "10.77.0.1", port: 7_947)

    private let reducer: NewsroomReducer
    private var state: NewsroomState
    private var packets: PacketCodec
    private var links: [LinkID] = []

    init(at directory: String) throws {
        let home = try Home.open(at: directory + "/home")
        let boot = try home.repository().load(member: home.identity.member, newsroom: home.newsroom)
        let time = Time(monotonic: Moment(milliseconds: 0), wall: boot.lastAlive ?? .unknown)
        reducer = NewsroomReducer(signing: Signer(identity: home.identity, newsroom: home.newsroom))
        state = NewsroomState(member: boot.member, newsroom: boot.newsroom, at: time)
        packets = PacketCodec(newsroom: boot.newsroom, member: boot.member)
        reduce(.started(boot), &state)
        let lines = try Data(contentsOf: URL(filePath: directory + "/traffic.jsonl")).split(
            separator: 10)
        let items = try lines.map { try JSONDecoder().decode(Item.self, from: $0) }
        for item in items.prefix(items.count / 2) { try replay(item, in: directory) }
        links = state.peers.linkTable.links.filter(\.value.isGreeted).keys.sorted()
        precondition(!links.isEmpty, "the recording has left the node without a link")
        packets.update(
            roster: state.facts.rosterDigest, state.roster.orderedIDs,
            instance: state.node.instance,
            key: state.membership.keyring.newsroomKey, at: time.monotonic)
    }

    private func replay(_ item: Item, in directory: String) throws {
        guard item.sender == Self.observer || item.receiver == Self.observer else { return }
        let link = LinkID(item.link)
        switch item.kind {
        case "open":
            let peer = item.sender + item.receiver - Self.observer
            let seed = try Data(contentsOf: URL(filePath: directory + "/host\(peer).key"))
            let member = try Identity(seed: Array(seed)).member
            reduce(.linkUp(link, member, Self.endpoint, isDialled: peer == item.receiver), &state)
        case "frame" where item.receiver == Self.observer:
            let digits = Array(item.bytes)
            let bytes = stride(from: 0, to: digits.count, by: 2).compactMap {
                UInt8(String(digits[$0...$0 + 1]), radix: 16)
            }
            if let message = decode(bytes, from: .member) {
                reduce(.message(link, message), &state)
            }
        case "close": reduce(.linkDown(link), &state)
        default: break
        }
    }

    func receive(_ input: [UInt8]) {
        _ = try? packets.open(input, ownInstance: state.node.instance)
        _ = decode(input, from: .stranger)
        guard let message = decode(input, from: .member) else { return }
        for action in [.datagram(message, from: Self.endpoint), Action.message(links[0], message)] {
            var copy = state
            reduce(action, &copy)
            reduce(.tick, &copy)
        }
    }

    private func decode(_ bytes: [UInt8], from sender: Sender) -> Message? {
        var codec = MessageCodec(newsroom: state.membership.newsroom, verifier: Credulous())
        return try? codec.decode(bytes, from: sender, state.knows)
    }

    /// Applies an action. Its writes succeed at once, and its messages are encoded and dropped.
    private func reduce(_ action: Action, _ state: inout NewsroomState) {
        for effect in reducer.reduce(&state, TimedAction(at: state.now, action)) {
            switch effect {
            case .write(let write, let records): reduce(.written(write, records), &state)
            case .send(let message, _), .multicast(let message):
                _ = MessageCodec.frames(for: message)
            default: continue
            }
        }
    }
}
