internal import GRDB
internal import NewsroomValues
internal import Replication
internal import Wire

/// Reads and validates the state from which a daemon starts. Data on disk is trusted no more than
/// data from a peer.
struct BootReader {
    /// The connection, inside a read transaction.
    let db: Database
    let path: String
    let member: MemberID
    let newsroom: NewsroomID

    /// Reads all stored state. The values that the daemon supplies (port, entropy, configured
    /// peers) are left empty.
    func read() throws -> Boot {
        let meta = try meta()
        var boot = Boot(member: member, newsroom: newsroom, facts: try facts())
        boot.lastAlive = try meta.time("last_alive")
        boot.adminHeard = try meta.time("admin_heard")
        boot.hasInherited = try meta.number("inherited", as: Int.self) == 1
        if let since = try meta.time("away_since") {
            let note = try? Text(meta.string("away_note"), limit: NewsroomLimits.noteBytes)
            boot.away = Away(note: note, since: since)
        }
        boot.ownClaims = try ownClaims()
        boot.claimOwners = try claimOwners()
        boot.ownDevices = try rows("own_devices", "ORDER BY member").map {
            MemberID(try $0.bytes32("member"))
        }
        boot.waits = try waits()
        boot.ownAnswers = try ownAnswers()
        boot.answers = try heardAnswers()
        boot.ownActions = try ownActions()
        boot.promises = try promises()
        boot.forgotten = try meta.stamp("forgotten")
        boot.notices = try notices()
        boot.seenLosses = try rows("notices", "WHERE seen = 1").map { try $0.claimID() }.sorted()
        boot.seenFacts = try rows("facts", "WHERE seen = 1 ORDER BY id").map {
            FactID(try $0.bytes32("id"))
        }
        let peers = try peers()
        boot.peers = Dictionary(peers) { $1 }
        boot.peersOldestFirst = peers.map(\.endpoint)
        boot.memory = try memory(meta)
        boot.newsroomKey = try newsroomKey()
        let ceiling: Int64 = try meta.number("ceiling")
        let isWhole = try ceiling == ~meta.number("ceiling_inverse", as: Int64.self)
        boot.ceiling = isWhole ? try meta.stamp("ceiling") : boot.estimatedCeiling
        return boot
    }

    /// Returns the `meta` row, after checking that the database belongs to this member and
    /// newsroom.
    private func meta() throws -> CheckedRow {
        guard let cells = try rows("meta").first else {
            throw StorageError.damaged(
                path: path, reason: "it does not record its newsroom and member")
        }
        let founded = try cells.newsroom("newsroom")
        guard founded == newsroom else {
            throw StorageError.otherNewsroom(path: path, holds: founded)
        }
        let owner = MemberID(try cells.bytes32("member"))
        guard owner == member else {
            throw StorageError.otherMember(path: path, holds: owner)
        }
        return cells
    }

    /// Returns all facts in the order in which they were written.
    private func facts() throws -> [Fact] {
        let facts = try rows("facts", "ORDER BY rowid").map { cells in
            let id = FactID(try cells.bytes32("id"))
            let statement = SignedStatement(
                content: try cells.bytes("content"), signature: try cells.bytes("signature"))
            let fact = try cells.decoding("content", of: "the fact \(id.digest.hex)") {
                try FactCodec.decode(statement, newsroom: newsroom)
            }
            guard fact.id == id else {
                throw cells.damage("id", "\(id.digest.hex) is not the digest of its content")
            }
            return fact
        }
        guard facts.contains(where: { NewsroomID(of: $0.id) == newsroom }) else {
            throw StorageError.damaged(
                path: path, reason: "the fact that founded the newsroom \(newsroom) is missing")
        }
        return facts
    }

    private func ownClaims() throws -> [Claim] {
        try rows("own_claims", "ORDER BY article").map { cells in
            let article = try cells.article("article")
            let claim = try cells.decoding("claim", of: "the claim of \(article)") {
                try ClaimCodec.decode(try cells.bytes("claim"), member: member, in: newsroom)
            }
            guard claim.article == article else {
                throw cells.damage("claim", "it belongs to an article other than \(article)")
            }
            return claim
        }
    }

    private func claimOwners() throws -> [ArticleID: ClaimOwners] {
        var owners: [ArticleID: ClaimOwners] = [:]
        for cells in try rows("own_claims", "WHERE sessions <> '' OR lasting = 0") {
            let ids = try cells.string("sessions").split(separator: " ")
            let sessions = ids.compactMap { SessionID(String($0)) }
            guard sessions.count == ids.count else { throw cells.damage("sessions") }
            owners[try cells.article("article")] = ClaimOwners(
                isLasting: try cells.number("lasting") as Int64 == 1, sessions: sessions)
        }
        return owners
    }

    private func waits() throws -> [Wait] {
        try rows("own_wishes", "ORDER BY article").map { cells in
            let article = try cells.article("article")
            let waitRequest = try cells.decoding("wish", of: "the wait request for \(article)") {
                try WaitEntryCodec.decode(try cells.bytes("wish"), member: member)
            }
            guard waitRequest.article == article else {
                throw cells.damage("wish", "it is for an article other than \(article)")
            }
            let session = try cells.optionalString("session")
            let id = session.flatMap { SessionID($0) }
            guard (id == nil) == (session == nil) else { throw cells.damage("session") }
            return Wait(
                entry: waitRequest, session: id,
                isLasting: try cells.number("lasting") as Int64 == 1,
                deadline: try cells.time("deadline"), askDeadline: try cells.time("ask_deadline"))
        }
    }

    private func ownAnswers() throws -> [Answer] {
        try rows("own_answers", "ORDER BY article, asker").map { cells in
            let article = try cells.article("article")
            let answer = try answer(of: cells, about: "an answer about \(article)")
            guard answer.article == article, answer.asker.key == (try cells.bytes32("asker"))
            else { throw cells.damage("answer", "it answers a different ask for \(article)") }
            return answer
        }
    }

    /// Returns the unseen answers to this member's asks, oldest first.
    private func heardAnswers() throws -> [ReceivedAnswer] {
        try rows("heard_answers", "ORDER BY asked").map { cells in
            let stamp = try cells.stamp("asked")
            let answer = try answer(of: cells, about: "the answer to ask \(stamp.value)")
            guard answer.ask == stamp, answer.asker == member else {
                throw cells.damage("answer", "it answers an ask other than \(stamp.value)")
            }
            return ReceivedAnswer(
                answer: answer, by: MemberID(try cells.bytes32("member")),
                at: WallTime(millisecondsSinceEpoch: try cells.number("at")))
        }
    }

    private func answer(of cells: CheckedRow, about thing: String) throws -> Answer {
        try cells.decoding("answer", of: thing) {
            try AnswerCodec.decode(try cells.bytes("answer"))
        }
    }

    /// Returns this member's application actions, oldest first.
    private func ownActions() throws -> [ApplicationAction] {
        try rows("own_actions", "ORDER BY lamport").map { cells in
            let stamp = try cells.stamp("lamport")
            let action = try cells.decoding("action", of: "the action \(stamp.value)") {
                try ActionCodec.decode(try cells.bytes("action"), member: member)
            }
            guard action.id.lamport == stamp else {
                throw cells.damage("action", "it has a stamp other than \(stamp.value)")
            }
            return action
        }
    }

    private func promises() throws -> [ArticleID: [Term: StampID]] {
        var promises: [ArticleID: [Term: StampID]] = [:]
        for cells in try rows("promises") {
            let term = Term(clamping: try cells.number("term"))
            promises[try cells.article("article"), default: [:]][term] = try cells.claimID()
        }
        return promises
    }

    /// Returns the unseen notices, oldest first.
    private func notices() throws -> [Notice] {
        try rows("notices", "WHERE seen = 0 ORDER BY at, rowid").map { cells in
            guard let reason = LossReason(rawValue: try cells.string("reason")) else {
                throw cells.damage("reason")
            }
            let article = try cells.article("article")
            return Notice(
                claim: try cells.claimID(), article: article,
                winner: try winner(of: cells, article),
                reason: reason, at: WallTime(millisecondsSinceEpoch: try cells.number("at")),
                changes: cells.isNull("changes")
                    ? nil : Changes.State(rawValue: try cells.string("changes")))
        }
    }

    /// Returns the winning claim of a notice, if any.
    private func winner(of cells: CheckedRow, _ article: ArticleID) throws -> Claim? {
        guard !cells.isNull("winner") else { return nil }
        let member = MemberID(try cells.bytes32("winner_member"))
        return try cells.decoding("winner", of: "a notice about \(article)") {
            try ClaimCodec.decode(try cells.bytes("winner"), member: member, in: newsroom)
        }
    }

    private func peers() throws -> [(endpoint: Endpoint, member: MemberID)] {
        try rows("peers", "ORDER BY contact").map { cells in
            let endpoint = Endpoint(host: try cells.string("host"), port: try cells.number("port"))
            return (endpoint, MemberID(try cells.bytes32("member")))
        }
    }

    /// Returns the newsroom key of the newest generation.
    private func newsroomKey() throws -> NewsroomKey? {
        try rows("newsroom_keys", "ORDER BY generation DESC LIMIT 1").first.map { cells in
            NewsroomKey(
                generation: try cells.number("generation"), secret: try cells.bytes32("secret"))
        }
    }

    func rows(_ table: String, _ which: String = "") throws -> [CheckedRow] {
        try Row.fetchAll(db, sql: "SELECT * FROM \(table) \(which)").map {
            CheckedRow(row: $0, table: table, path: path)
        }
    }
}
