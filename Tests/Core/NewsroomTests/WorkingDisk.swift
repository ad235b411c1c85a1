import Newsroom
import Redux
import Replication

/// Simulates a disk on which every write succeeds immediately.
extension Store where R == NewsroomReducer {
    /// Dispatches an action and completes its writes. Returns all resulting effects in order.
    @discardableResult
    func settle(_ action: Action, at time: Time) -> [Effect] {
        var effects = dispatch(TimedAction(at: time, action))
        var place = 0
        while place < effects.count {
            if case .write(let write, let records) = effects[place] {
                effects += dispatch(TimedAction(at: time, .written(write, records)))
            }
            place += 1
        }
        return effects
    }

    /// Completes a handshake with a peer that has the same entries, so that the node is connected.
    func connect(to peer: MemberID, at time: Time) {
        let link = LinkID(99)
        let endpoint = Endpoint(host: "10.0.0.99", port: 7_947)
        settle(.linkUp(link, peer, endpoint, isDialled: false), at: time)
        let hello = Hello(
            tag: Founding.shared.tag(from: peer, to: state.member),
            instance: Instance(start: .zero.advanced(), nonce: 7), lamport: .zero,
            factsDigest: state.facts.digest, port: endpoint.port, digestHint: state.log.digestHint)
        settle(.message(link, .hello(hello)), at: time)
    }
}

extension [Effect] {
    /// The records to write, in order.
    var records: [Record] {
        flatMap { effect -> [Record] in
            if case .write(_, let records) = effect { records } else { [] }
        }
    }

    /// Returns the action that reports the success or failure of these writes.
    func outcome(isWritten: Bool) -> Action? {
        let last = compactMap { effect -> UInt64? in
            if case .write(let write, _) = effect { write } else { nil }
        }.last
        return last.map { isWritten ? .written($0, records) : .refused($0, records) }
    }
}
