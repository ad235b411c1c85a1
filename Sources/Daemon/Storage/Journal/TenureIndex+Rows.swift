internal import Foundation
internal import GRDB
internal import NewsroomValues
internal import Replication
internal import Wire

// A tenure as a row of the index.

extension TenureIndex {
    func insert(_ tenure: PastTenure, isCut: Bool, into db: Database) throws {
        let claim = tenure.claim
        let end = tenure.end
        let stamps = Set(tenure.changes.map(\.claim.id.lamport.value)).sorted()
        let isReleased = tenure.changes.contains { $0.claim.id == claim.id && !$0.claim.isHeld }
        let start: [(any DatabaseValueConvertible)?] = [
            claim.article.data, Int64(tenure.first.lamport.value), claim.member.key.data,
            claim.desk?.description, tenure.since.millisecondsSinceEpoch,
            end?.at?.millisecondsSinceEpoch ?? Int64.max, tenure.learned.millisecondsSinceEpoch,
            isCut, stamps.map { String($0) }.joined(separator: " "), Data(ClaimCodec.encode(claim)),
            Int64(claim.id.lamport.value), Int64(tenure.reach.value), isReleased,
        ]
        let ending: [(any DatabaseValueConvertible)?] = [
            end?.way.rawValue, end?.learned?.millisecondsSinceEpoch, end?.by?.member.key.data,
            end?.by.map { Data(ClaimCodec.encode($0)) }, end?.recipient?.key.data,
            end?.revision?.description, end?.handover.map { Data($0.storedBytes) },
        ]
        let marks = databaseQuestionMarks(count: start.count + ending.count)
        try db.cachedStatement(sql: "INSERT INTO past_tenures VALUES (\(marks))")
            .execute(arguments: StatementArguments(start + ending))
    }

    func tenure(_ cells: CheckedRow, withChanges: Bool, in db: Database) throws -> PastTenure {
        let first = try cells.claimID()
        let claim = try claim("claim", by: first.member, cells)
        var changes: [JournalEntry] = []
        for stamp in withChanges ? try cells.string("stamps").split(separator: " ") : [] {
            let statement = try db.cachedStatement(
                sql: """
                    SELECT certified, learned, content, signature FROM changes
                    WHERE article = ? AND lamport = ? AND member = ? ORDER BY +id
                    """)
            changes += try Row.fetchAll(
                statement, arguments: [claim.article.data, Int64(stamp), first.member.key.data]
            ).map(journal.entry)
        }
        return PastTenure(
            claim: claim, first: first, learned: try cells.time("learned") ?? .unknown,
            changes: changes, end: try end(cells), reach: try cells.stamp("reach"))
    }

    private func end(_ cells: CheckedRow) throws -> PastTenure.End? {
        guard let name = try cells.optionalString("way") else { return nil }
        guard let way = PastTenure.Way(rawValue: name) else { throw cells.damage("way") }
        func member(_ column: String) throws -> MemberID? {
            cells.isNull(column) ? nil : MemberID(try cells.bytes32(column))
        }
        let time = try cells.time("ends")
        var end = try PastTenure.End(
            way, by: member("successor").map { try claim("successor_claim", by: $0, cells) },
            at: time?.millisecondsSinceEpoch == .max ? nil : time,
            learned: cells.time("end_learned"), recipient: member("heir"),
            revision: cells.optionalString("revision").map {
                try Text($0, limit: NewsroomLimits.revisionBytes)
            })
        if !cells.isNull("handover") {
            end.handover = Handover(storedBytes: try cells.bytes("handover"))
        }
        return end
    }

    private func claim(_ column: String, by member: MemberID, _ cells: CheckedRow) throws -> Claim {
        try cells.decoding(column, of: "a tenure") {
            try ClaimCodec.decode(cells.bytes(column), member: member, in: journal.newsroom)
        }
    }
}
