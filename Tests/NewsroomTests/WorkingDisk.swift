import Newsroom
import Redux
import Replication

/// A disk that takes all it is given at once.
extension Store where R == NewsroomReducer {
    /// Takes an event in and has the disk take what is to be written; gives all that came of it, in
    /// its order.
    @discardableResult
    func settle(_ event: Event, at time: Time) -> [Effect] {
        var effects = dispatch(Action(at: time, event))
        var place = 0
        while place < effects.count {
            if case .write(let write, let records) = effects[place] {
                effects += dispatch(Action(at: time, .written(write, records)))
            }
            place += 1
        }
        return effects
    }

    /// A peer that holds the same entries completes a handshake, so the node is connected.
    func connect(to peer: MemberID, at time: Time) {
        let (link, endpoint) = (LinkID(99), Endpoint(host: "10.0.0.99", port: 7_947))
        settle(.linkUp(link, peer, endpoint, isDialled: false), at: time)
        let hello = Hello(
            tag: Founding.shared.tag(from: peer, to: state.member),
            instance: Instance(start: .zero.advanced(), nonce: 7), lamport: .zero,
            factsDigest: state.facts.digest, port: endpoint.port, digestHint: state.digestHint)
        settle(.message(link, .hello(hello)), at: time)
    }
}

extension [Effect] {
    /// What is to be written, in its order.
    var records: [Record] {
        flatMap { effect -> [Record] in
            if case .write(_, let records) = effect { records } else { [] }
        }
    }

    /// The disk's word that it has what is to be written, or that it has not.
    func outcome(isWritten: Bool) -> Event? {
        let last = compactMap { effect -> UInt64? in
            if case .write(let write, _) = effect { write } else { nil }
        }.last
        return last.map { isWritten ? .written($0, records) : .refused($0, records) }
    }
}
