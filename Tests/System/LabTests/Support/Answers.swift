// The parts of the `--json` output that these tests read. The types are deliberately declared
// again, so that the tests decode the JSON as any other program would.

struct Holder: Decodable, Equatable {
    let member: String
    let editor: String
    let device: String
    let isSelf: Bool
    let kind: String

    enum CodingKeys: String, CodingKey {
        case member, editor, device, kind
        case isSelf = "self"
    }
}

struct Lock: Decodable, Equatable {
    struct SeenBy: Decodable, Equatable {
        let count: Int
        let of: Int
        let lowerBound: Bool?
    }

    let article: String
    let state: String
    let holder: Holder
    let term: Int
    let token: Int
    let claim: String
    let established: Bool
    let seenBy: SeenBy?
    let missing: Missing?
    let line: [Waiter]
    let activity: String?
    let lastRevision: Revision?
    let changes: Changes?

    struct Changes: Decodable, Equatable {
        let state: String
    }

    struct Revision: Decodable, Equatable {
        let revision: String
        let by: Holder
    }

    struct Missing: Decodable, Equatable {
        let count: Int
        let members: [Holder]
    }
}

struct Waiter: Decodable, Equatable {
    let who: Holder
    let note: String?
    let asks: Bool
}

struct LockAnswer: Decodable {
    let outcome: String
    let text: String
    let lock: Lock?
    let refusal: String?
    let warning: String?
}

struct MemberLinks: Decodable {
    struct Path: Decodable { let via: String }
    let holder: Holder
    let hears: [Path]?
}

struct Presence: Decodable, Equatable {
    let member: String
    let editor: String
    let state: String
    let isSelf: Bool
    let viewing: [String]
    let activity: String?

    enum CodingKeys: String, CodingKey {
        case member, editor, state, viewing, activity
        case isSelf = "self"
    }
}

struct HistoryAnswer: Decodable {
    struct End: Decodable { let way: String }

    struct Tenure: Decodable {
        let holder: Holder
        let since: String
        let end: End?
    }

    let tenures: [Tenure]
}

struct Voter: Decodable {
    let editor: String
    let votes: Bool?
}

struct Status: Decodable {
    let name: String
    let newsroom: String
    let policy: String
    let peers: Int
    let members: Int
    let cutOff: Bool
    let connectivity: String?
    let cutOffReason: String?
    let discovery: String
    let stateDigest: String
    let pid: Int32
    let port: Int
    let counters: [String: UInt64]

    /// The total of all drop counters since the daemon started.
    var drops: UInt64 {
        counters.reduce(0) { $1.key.lowercased().contains("drop") ? $0 + $1.value : $0 }
    }
}

/// One line of `byline watch --json`, or one of the notices of `byline notices --json`.
struct Event: Decodable {
    let event: String
    let text: String
    let article: String?
    let lock: Lock?
    let by: Holder?
    let member: Holder?
    let reason: String?
    let notice: String?
    let line: [Waiter]?
    let message: String?
    let seconds: Int?
    let answer: String?
    let since: String?
    let why: String?
}
