internal import Crypto
internal import Foundation
internal import GRDB
internal import NewsroomValues
internal import Replication
internal import Wire

// The tables that persist `NewsroomValues.Memory`, a node's last known state of its newsroom.

extension RecordWriter {
    func write(_ record: MemoryRecord) throws {
        switch record {
        case .peerEntries(let entries): for entry in entries { try store(entry) }
        case .forgetPeerEntries(let member):
            try run("DELETE FROM peer_entries WHERE member = ?", [member.key.data])
        case .lastSeen(let seen):
            try run(
                "INSERT OR REPLACE INTO last_seen VALUES (?, ?, ?)",
                [seen.member.key.data, seen.at.millisecondsSinceEpoch, seen.hasLeft])
        case .knownNetworks(let networks):
            try run("DELETE FROM known_networks", [])
            for (position, network) in networks.enumerated() {
                try run(
                    "INSERT INTO known_networks VALUES (?, ?, ?)",
                    [position, network.subnet.description, network.gateway.description])
            }
        case .candidateNetworks(let candidates):
            try run("DELETE FROM candidate_networks", [])
            for (position, candidate) in candidates.enumerated() {
                let network = candidate.network
                let time = candidate.connected.milliseconds
                try run(
                    "INSERT INTO candidate_networks VALUES (?, ?, ?, ?)",
                    [position, network.subnet.description, network.gateway.description, time])
            }
        case .departure(let absence):
            try run("UPDATE meta SET colleagues_present = ?", [absence.colleaguesPresent])
            try run("DELETE FROM unverified_claims", [])
            for article in absence.unverified.sorted() {
                try run("INSERT INTO unverified_claims VALUES (?)", [article.data])
            }
        case .save(let save, let evidence): try store(save, evidence)
        case .forgetSave(let article, let id): try run("DELETE FROM saves", onSave: id, of: article)
        case .fork(let fork): try store(fork)
        case .forkSeen(let article, let id):
            try run("DELETE FROM forks WHERE lamport = ?", [Int64(id.lamport.value)])
            try run("UPDATE saves SET fork_seen = 1", onSave: id, of: article)
        case .savesImported: try run("UPDATE meta SET saves_imported = 1", [])
        }
    }

    private func store(_ entry: NewsroomEntry) throws {
        let statement = entry.payload.statement
        let claim = StoredEntry.certifiedClaim(of: entry)
        try run(
            "INSERT OR REPLACE INTO peer_entries VALUES (?, ?, ?, ?, ?, ?)",
            [
                entry.member.key.data, Data(StoredEntry.key(of: entry)), Data(statement.content),
                Data(statement.signature), Data(claim), Data(checksum(statement, claim)),
            ])
    }

    private func store(_ save: Save, _ evidence: SignedStatement) throws {
        try run(
            "INSERT INTO saves VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
            [
                save.article.data, Int64(save.id.lamport.value), save.id.member.key.data,
                Data(RevisionCodec.encode(save.revision)), save.reporter.key.data,
                save.learned.millisecondsSinceEpoch, save.isForkSeen, Data(evidence.content),
                Data(evidence.signature),
            ])
    }

    private func store(_ fork: RevisionFork) throws {
        try run(
            "INSERT OR REPLACE INTO forks VALUES (?, ?, ?, ?, ?)",
            [
                Int64(fork.id.lamport.value), fork.article.data,
                Data(RevisionCodec.encode(fork.own)), Data(RevisionCodec.encode(fork.other)),
                fork.at.millisecondsSinceEpoch,
            ])
        try db.keepNewest(NewsroomLimits.notices, of: "forks", by: "lamport")
    }

    private func run(_ sql: String, onSave id: StampID, of article: ArticleID) throws {
        try run(
            sql + " WHERE article = ? AND lamport = ? AND member = ?",
            [article.data, Int64(id.lamport.value), id.member.key.data])
    }
}

extension BootReader {
    /// Reads the persisted `Memory`. A damaged row whose data peers can resend is skipped, and does
    /// not stop the daemon.
    func memory(_ meta: CheckedRow) throws -> Memory {
        var memory = Memory()
        memory.peerEntries = try rows("peer_entries").compactMap { try? peerEntry($0) }
            .sorted { ($0.member, $0.version) < ($1.member, $1.version) }
        memory.lastSeen = try rows("last_seen", "ORDER BY member").compactMap { cells in
            try? LastSeen(
                member: MemberID(cells.bytes32("member")),
                at: WallTime(millisecondsSinceEpoch: cells.number("at")),
                hasLeft: cells.number("has_left", as: Int.self) == 1)
        }
        memory.knownNetworks = try rows("known_networks", "ORDER BY position").compactMap {
            try? network($0)
        }
        memory.candidateNetworks = try rows("candidate_networks", "ORDER BY position").compactMap {
            // A damaged time must not make a network known.
            guard let time: Int64 = try? $0.number("connected_milliseconds"),
                (0..<NewsroomLimits.probation.milliseconds).contains(time)
            else { return nil }
            return try? CandidateNetwork(network: network($0), connected: .milliseconds(time))
        }
        memory.departure = Absence(
            colleaguesPresent: try meta.number("colleagues_present", as: Int.self) == 1,
            unverified: Set(try rows("unverified_claims").map { try $0.article("article") }))
        let saves = try rows("saves", "ORDER BY article, lamport, member")
        memory.saves = saves.compactMap { try? save($0) }
        memory.forks = try rows("forks", "ORDER BY lamport").compactMap { try? fork($0) }
        // If a save was damaged, import the saves again from the journal, which has the same
        // entries.
        memory.hasImportedSaves =
            try meta.number("saves_imported", as: Int.self) == 1
            && memory.saves.count == saves.count
        return memory
    }

    private func network(_ cells: CheckedRow) throws -> NetworkID {
        try NetworkID(
            subnet: Text(cells.string("subnet"), limit: NewsroomLimits.networkBytes),
            gateway: Text(cells.string("gateway"), limit: NewsroomLimits.networkBytes))
    }

    private func peerEntry(_ cells: CheckedRow) throws -> NewsroomEntry {
        let statement = SignedStatement(
            content: try cells.bytes("content"), signature: try cells.bytes("signature"))
        let claim = try cells.bytes("certified_claim")
        guard try cells.bytes("checksum") == checksum(statement, claim) else {
            throw cells.damage("checksum")
        }
        return try StoredEntry.read(statement, certifiedClaim: claim, in: newsroom)
    }

    private func fork(_ cells: CheckedRow) throws -> RevisionFork {
        try RevisionFork(
            article: cells.article("article"), own: RevisionCodec.decode(cells.bytes("own")),
            other: RevisionCodec.decode(cells.bytes("other")),
            at: WallTime(millisecondsSinceEpoch: cells.number("at")))
    }

    private func save(_ cells: CheckedRow) throws -> Save {
        var save = Save(
            article: try cells.article("article"),
            revision: try RevisionCodec.decode(cells.bytes("revision")),
            reporter: MemberID(try cells.bytes32("reporter")),
            learned: WallTime(millisecondsSinceEpoch: try cells.number("learned")))
        save.isForkSeen = try cells.number("fork_seen", as: Int.self) == 1
        return save
    }
}

private func checksum(_ statement: SignedStatement, _ claim: [UInt8]) -> [UInt8] {
    Array(SHA256.hash(data: statement.content + statement.signature + claim).prefix(8))
}
