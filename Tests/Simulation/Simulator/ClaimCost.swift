internal import Newsroom
internal import Replication
internal import Synchronization
internal import Wire

/// The total work that a newsroom does for one claim. These are counts, so they do not depend on
/// the speed or load of the machine.
struct ClaimCost {
    /// Signatures created, summed over all members.
    var signatures = 0
    /// Signatures verified by the member that verified the most.
    var verifications = 0
    /// Transactions on the busiest disk.
    var transactions = 0
    /// Multicast datagrams sent, summed over all members.
    var datagrams = 0
    /// Frames sent over links, summed over all members.
    var frames = 0
    /// The bytes of those datagrams and frames, before encryption.
    var bytes = 0
}

/// Measures a `ClaimCost` between `begin()` and `end()`. Beacons are excluded, because they do not
/// depend on claims.
final class CostCounter: Checker {
    private var cost = ClaimCost()
    private var isOn = false
    private var signed: Set<[UInt8]> = []
    private var transactions: [Int: Int] = [:]
    private let verified = VerificationCount()

    /// Creates a counter for `article`, and makes every node verify signatures separately. The
    /// simulation must not have started.
    init(of article: ArticleID, in simulation: Simulation) {
        simulation.verifierOfHost = { [verified] host, verifier in
            CountingVerifier(
                verifier: verifier, name: Array(article.text.utf8), node: host.index,
                count: verified)
        }
        simulation.watch(with: [self])
    }

    func begin() {
        verified.reset()
        isOn = true
    }

    func end() -> ClaimCost {
        isOn = false
        cost.signatures = signed.count
        cost.verifications = verified.most
        cost.transactions = transactions.values.max() ?? 0
        return cost
    }

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard isOn else { return }
        switch observation {
        case .reduced(let host, .written, _): transactions[host.index, default: 0] += 1
        case .performs(let host, .multicast(let message)) where !message.isSignOfLife:
            recordSignatures(in: message, of: host)
            let datagrams = MessageCodec.datagrams(for: message)
            cost.datagrams += datagrams.count
            cost.bytes += datagrams.reduce(0) { $0 + $1.count }
        case .performs(let host, .send(let message, let links)) where !message.isSignOfLife:
            recordSignatures(in: message, of: host)
            let frames = MessageCodec.frames(for: message)
            cost.frames += frames.count * links.count
            cost.bytes += frames.reduce(0) { $0 + $1.count } * links.count
        default: return
        }
    }

    private func recordSignatures(in message: Message, of host: Host) {
        switch message {
        case .entries(let entries):
            for entry in entries where entry.member == host.member {
                signed.insert(entry.payload.statement.signature)
            }
        case .acks(let acks):
            for ack in acks where ack.member == host.member {
                signed.insert(ack.statement.signature)
            }
        default: return
        }
    }
}

extension Message {
    fileprivate var isSignOfLife: Bool {
        switch self {
        case .beacons, .heardBeacons, .beaconRequest: true
        default: false
        }
    }
}

/// How many signatures each node has verified.
private final class VerificationCount: Sendable {
    private let nodes = Mutex<[Int: Int]>([:])

    var most: Int { nodes.withLock { $0.values.max() ?? 0 } }

    func reset() { nodes.withLock { $0 = [:] } }

    func add(_ node: Int) { nodes.withLock { $0[node, default: 0] += 1 } }
}

/// A verifier that counts the statements that name an article: claims and acks, but not beacons.
private struct CountingVerifier: SignatureVerifier {
    let verifier: any SignatureVerifier
    let name: [UInt8]
    let node: Int
    let count: VerificationCount

    func verify(
        _ signature: [UInt8], over content: [UInt8], by member: MemberID
    ) throws(WireError) {
        if content.firstRange(of: name) != nil { count.add(node) }
        try verifier.verify(signature, over: content, by: member)
    }
}
