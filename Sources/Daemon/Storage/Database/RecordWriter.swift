internal import Foundation
internal import GRDB
internal import NewsroomValues
internal import Replication
internal import Wire

/// Writes records to the database within a transaction.
struct RecordWriter {
    /// The connection, inside a write transaction.
    let db: Database
    let path: String

    /// Inserts the single, permanent `meta` row, which identifies the newsroom and the member.
    func initialize(newsroom: NewsroomID, member: MemberID) throws {
        try run(
            "INSERT INTO meta (only_row, newsroom, member, ceiling) VALUES (1, ?, ?, 0)",
            [Data(newsroom.bytes), member.key.data])
    }

    func write(_ records: [NewsroomValues.Record]) throws {
        for record in records { try write(record) }
    }

    private func write(_ record: NewsroomValues.Record) throws {
        switch record {
        case .ceiling(let stamp): try raiseCeiling(to: stamp)
        case .alive(let time):
            try run("UPDATE meta SET last_alive = ?", [time.millisecondsSinceEpoch])
        case .adminHeard(let time):
            try run("UPDATE meta SET admin_heard = ?", [time.millisecondsSinceEpoch])
        case .away(let away):
            try run(
                "UPDATE meta SET away_note = ?, away_since = ?",
                [away?.note?.description, away?.since.millisecondsSinceEpoch])
        case .inherited: try run("UPDATE meta SET inherited = 1", [])
        case .fact(let fact):
            try run(
                """
                INSERT INTO facts (id, content, signature) VALUES (?, ?, ?) ON CONFLICT DO NOTHING
                """,
                [fact.id.digest.data, Data(fact.statement.content), Data(fact.statement.signature)])
        case .forgetFact(let id): try run("DELETE FROM facts WHERE id = ?", [id.digest.data])
        case .ownClaim(let claim, let written):
            try persist(claim, written: written)
        case .forgetOwnClaim(let article):
            try run("DELETE FROM own_claims WHERE article = ?", [article.data])
        case .forgotten(let stamp):
            try run("UPDATE meta SET forgotten = max(forgotten, ?)", [Int64(stamp.value)])
        case .forgetPromises(let article):
            try run("DELETE FROM promises WHERE article = ?", [article.data])
        case .claimOwners(let article, let owners):
            let sessions = owners.sessions.map(\.description).joined(separator: " ")
            try run(
                "UPDATE own_claims SET sessions = ?, lasting = ? WHERE article = ?",
                [sessions, owners.isLasting, article.data])
        case .ownWish(let wait): try persist(wait)
        case .forgetOwnWish(let article):
            try run("DELETE FROM own_wishes WHERE article = ?", [article.data])
        case .ownAnswer(let answer): try persist(answer)
        case .forgetOwnAnswer(let article, let asker):
            try run(
                "DELETE FROM own_answers WHERE article = ? AND asker = ?",
                [article.data, asker.key.data])
        case .answerHeard(let heard): try add(heard)
        case .answerSeen(let question):
            try run("DELETE FROM heard_answers WHERE asked = ?", [Int64(question.value)])
        case .promise(let article, let term, let claim):
            try promise(article, term, claim)
        case .notice(let notice): try add(notice)
        case .noticeSeen(let claim):
            try run(
                "UPDATE notices SET seen = 1 WHERE lamport = ? AND member = ?",
                [Int64(claim.lamport.value), claim.member.key.data])
            try pruneNotices()
        case .factSeen(let fact):
            try run("UPDATE facts SET seen = 1 WHERE id = ?", [fact.digest.data])
        case .ownDevices(let members): try persistDevices(members)
        case .ownAction(let action):
            try persist(action)
        case .forgetOwnActions(let stamp):
            try run("DELETE FROM own_actions WHERE lamport <= ?", [Int64(stamp.value)])
        case .peer(let member, let endpoint):
            try persistPeer(member, at: endpoint)
        case .forgetPeer(let endpoint):
            try run(
                "DELETE FROM peers WHERE host = ? AND port = ?",
                [endpoint.host, Int64(endpoint.port)])
        case .newsroomKey(let key): try persist(key)
        case .memory(let change): try write(change)
        }
    }

    private func raiseCeiling(to stamp: LamportStamp) throws {
        // A damaged ceiling is replaced, regardless of its value.
        let highest = "max(?1, iif(ceiling = ~ceiling_inverse, ceiling, 0))"
        try run(
            "UPDATE meta SET ceiling = \(highest), ceiling_inverse = ~\(highest)",
            [Int64(stamp.value)])
    }

    private func persist(_ key: NewsroomKey) throws {
        try run(
            "INSERT OR REPLACE INTO newsroom_keys (generation, secret) VALUES (?, ?)",
            [Int64(key.generation), key.secret.data])
        // Older keys are no longer used, and can be recovered from the facts if needed.
        try run("DELETE FROM newsroom_keys WHERE generation <> ?", [Int64(key.generation)])
    }

    /// Stores the first promise of a term. Repeating it has no effect, and a different promise
    /// throws. Terms beyond the limit are deleted, except for each claimant's newest, whose claim
    /// may still be active.
    private func promise(_ article: ArticleID, _ term: Term, _ claim: StampID) throws {
        try run(
            """
            INSERT INTO promises (article, term, lamport, member) VALUES (?, ?, ?, ?)
            ON CONFLICT DO NOTHING
            """,
            [
                article.data, Int64(term.number), Int64(claim.lamport.value),
                claim.member.key.data,
            ])
        if db.changesCount == 0 {
            try requireSamePromise(article, term, claim)
        }
        try run(
            """
            DELETE FROM promises WHERE article = ?1 AND term <= (
                SELECT term FROM promises WHERE article = ?1 ORDER BY term DESC LIMIT 1 OFFSET ?2)
            AND EXISTS (SELECT 1 FROM promises AS newer WHERE newer.article = ?1
                AND newer.member = promises.member AND newer.term > promises.term)
            """,
            [article.data, NewsroomLimits.promisedTerms])
    }

    private func requireSamePromise(_ article: ArticleID, _ term: Term, _ claim: StampID) throws {
        let row = try Row.fetchOne(
            db, sql: "SELECT lamport, member FROM promises WHERE article = ? AND term = ?",
            arguments: [article.data, Int64(term.number)])
        guard let row else { return }
        let first = try CheckedRow(row: row, table: "promises", path: path).claimID()
        guard first == claim else { throw StorageError.promiseBroken(article, term, first: first) }
    }

    /// Stores a notice unless it already exists, seen or not, so that the editor is notified of a
    /// loss only once.
    private func add(_ notice: Notice) throws {
        try run(
            """
            INSERT INTO notices (lamport, member, article, winner_member, winner, reason, at,
                changes)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING
            """,
            [
                Int64(notice.claim.lamport.value), notice.claim.member.key.data,
                notice.article.data, notice.winner?.member.key.data,
                notice.winner.map { Data(ClaimCodec.encode($0)) }, notice.reason.rawValue,
                notice.at.millisecondsSinceEpoch, notice.changes?.rawValue,
            ])
        try pruneNotices()
    }

    /// Deletes seen notices past their retention period, then keeps only the newest seen and unseen
    /// notices. Age is measured from `last_alive`, the last time that the daemon recorded.
    private func pruneNotices() throws {
        try run(
            """
            DELETE FROM notices WHERE seen = 1
                AND at < (SELECT coalesce(last_alive, 0) FROM meta) - ?
            """,
            [StorageLimits.seenNoticeRetention.milliseconds])
        for seen in [0, 1] {
            try run(
                """
                DELETE FROM notices WHERE rowid IN (
                    SELECT rowid FROM notices WHERE seen = ?
                    ORDER BY at DESC, rowid DESC LIMIT -1 OFFSET ?)
                """,
                [seen, NewsroomLimits.notices])
        }
    }

    /// Stores one of this member's claims. Storing a released claim clears its owners.
    private func persist(_ claim: Claim, written: WallTime) throws {
        try run(
            """
            INSERT INTO own_claims (article, claim, written) VALUES (?1, ?2, ?3)
            ON CONFLICT DO UPDATE SET claim = ?2, written = ?3,
                sessions = CASE WHEN ?4 THEN sessions ELSE '' END,
                lasting = CASE WHEN ?4 THEN lasting ELSE 1 END
            """,
            [
                claim.article.data, Data(ClaimCodec.encode(claim)),
                written.millisecondsSinceEpoch, claim.isHeld,
            ])
    }

    private func persist(_ answer: Answer) throws {
        try run(
            "INSERT OR REPLACE INTO own_answers (article, asker, answer) VALUES (?, ?, ?)",
            [answer.article.data, answer.asker.key.data, Data(AnswerCodec.encode(answer))])
    }

    private func add(_ heard: ReceivedAnswer) throws {
        try run(
            """
            INSERT INTO heard_answers (asked, answer, member, at) VALUES (?, ?, ?, ?)
            ON CONFLICT DO NOTHING
            """,
            [
                Int64(heard.answer.ask.value), Data(AnswerCodec.encode(heard.answer)),
                heard.by.key.data, heard.at.millisecondsSinceEpoch,
            ])
        try db.keepNewest(NewsroomLimits.notices, of: "heard_answers", by: "asked")
    }

    private func persist(_ wait: Wait) throws {
        try run(
            """
            INSERT OR REPLACE INTO own_wishes
                (article, wish, session, lasting, deadline, ask_deadline)
            VALUES (?, ?, ?, ?, ?, ?)
            """,
            [
                wait.entry.article.data, Data(WaitEntryCodec.encode(wait.entry)),
                wait.session?.description, wait.isLasting, wait.deadline?.millisecondsSinceEpoch,
                wait.askDeadline?.millisecondsSinceEpoch,
            ])
    }

    private func persistDevices(_ members: [MemberID]) throws {
        try run("DELETE FROM own_devices", [])
        for member in members {
            try run("INSERT INTO own_devices (member) VALUES (?)", [member.key.data])
        }
    }

    /// Stores one of this member's actions, and deletes those outside the action window.
    private func persist(_ action: ApplicationAction) throws {
        try run(
            "INSERT OR REPLACE INTO own_actions (lamport, action) VALUES (?, ?)",
            [Int64(action.id.lamport.value), Data(ActionCodec.encode(action))])
        try db.keepNewest(NewsroomLimits.actionWindow, of: "own_actions", by: "lamport")
    }

    /// Stores a peer's address as the most recent, and deletes the oldest addresses beyond the
    /// limit.
    private func persistPeer(_ member: MemberID, at endpoint: Endpoint) throws {
        try run(
            "INSERT OR REPLACE INTO peers (host, port, member) VALUES (?, ?, ?)",
            [endpoint.host, Int64(endpoint.port), member.key.data])
        try db.keepNewest(NewsroomLimits.addresses, of: "peers", by: "contact")
    }

    func run(_ sql: String, _ arguments: StatementArguments) throws {
        try db.cachedStatement(sql: sql).execute(arguments: arguments)
    }
}

extension Database {
    /// Deletes all rows except the `count` with the highest keys.
    func keepNewest(_ count: Int, of table: String, by key: String) throws {
        let oldest = "SELECT \(key) FROM \(table) ORDER BY \(key) DESC LIMIT 1 OFFSET ?"
        try cachedStatement(sql: "DELETE FROM \(table) WHERE \(key) <= (\(oldest))")
            .execute(arguments: [count])
    }
}

extension Bytes32 {
    var data: Data { Data(bytes) }
}

extension ArticleID {
    var data: Data { Data(text.utf8) }
}
