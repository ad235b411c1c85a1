package import BylineClient

/// Values for the tests of encodings and layouts. Ada is the local member.
package enum Sample {
    package static let ada = Holder(member: "aa", editor: "Ada", device: "host-1", isSelf: true)
    package static let grace = Holder(
        member: "bb", editor: "Grace", device: "host-2", isSelf: false)
    package static let noon = Timestamp(milliseconds: 1_763_899_200_250)

    package static func lock(
        _ article: String, _ holder: Holder, request: LockRequest = LockRequest()
    ) -> Lock {
        Lock(
            article: article, desk: request.desk, title: request.title, state: .held,
            holder: holder, term: 1, token: 4711,
            claim: "4711-\(holder.member)", since: noon, note: request.note, established: true,
            seenBy: SeenBy(count: 2, of: 3), activity: .active, lastActive: noon,
            lastRevision: holder.isSelf
                ? Revision(revision: "42", by: grace, at: noon) : nil, line: [])
    }

    /// Ada lost an article to Grace.
    package static func lost(_ article: String, _ reason: LossReason, _ notice: String) -> Event {
        Event(.lost, "you lost \(article): \(reason.rawValue)", of: article) {
            $0.by = grace
            $0.reason = reason
            $0.notice = notice
            $0.at = noon
        }
    }

    package static func presence(_ holder: Holder, editing: [String]) -> Presence {
        Presence(
            holder, state: .here, editing: editing, lastHeard: holder.isSelf ? nil : noon,
            activity: .active, lastActive: noon)
    }

    package static let status = Status(
        newsroom: "0f", name: "Gazette", policy: "advisory",
        identity: Identity(member: "aa", editor: "Ada", device: "host-1"), peers: 1, members: 2,
        cutOff: false, discovery: "avahi", stateDigest: "c0ffee", lamport: 4711,
        version: "0.1.0", instance: "1", pid: 42, port: 7947,
        board: BoardStatus(url: "http://127.0.0.1:7948/"), counters: ["sentBytes": 1])

    package static func tenure(note: String? = nil) -> PastTenure {
        PastTenure(
            article: "a", note: note, holder: ada, claim: "5-aa", token: 5, since: noon,
            learned: noon, end: nil)
    }

    package static func path(
        _ number: Int, _ via: PathKind, loss: Int? = nil, dialFails: Bool = false
    ) -> MemberPath {
        MemberPath(
            member: "m\(number)", via: via, linked: via == .link, dialFails: dialFails,
            multicastLoss: loss)
    }

    package static func member(
        _ number: Int, _ editor: String = "Ada", state: PresenceState = .here,
        version: String? = nil, unsynced: Bool = false, hears: [MemberPath]? = nil
    ) -> MemberLinks {
        let holder = Holder(
            member: "m\(number)", editor: editor, device: "pc\(number)", isSelf: number == 1)
        return MemberLinks(
            holder: holder, state: state, version: version, addresses: [], clockLead: nil,
            cloned: false, unsynced: unsynced, hears: hears)
    }

    package static func snapshot(_ presence: [Presence], _ locks: [Lock]) -> Event {
        Event(.snapshot, "held: " + locks.map(\.article).joined(separator: ", ")) {
            $0.presence = presence
            $0.locks = locks
        }
    }
}
