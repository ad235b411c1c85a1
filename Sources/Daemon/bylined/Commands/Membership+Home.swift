internal import ArgumentParser
internal import BylineClient
internal import Newsroom
internal import StandardStreams
internal import Storage
internal import Wire

extension Membership {
    /// Reads the membership of a home that has just created or joined a newsroom.
    init(of path: String, recovery: String? = nil) throws {
        let home = try Home.open(at: path)
        let repository = try home.repository()
        let facts = try repository.load(member: home.identity.member, newsroom: home.newsroom).facts
        try repository.close()
        let known = Dictionary(facts.map { ($0.id, $0) }) { first, _ in first }
        let roster = Roster(newsroom: home.newsroom, facts: known)
        guard let genesis = roster.genesis, let member = roster.members[home.identity.member] else {
            throw Obstacle("\(path) has no membership record for this machine; run `byline status`")
        }
        self.init(
            newsroom: "\(home.newsroom)", name: "\(genesis.name)", member: "\(member.id)",
            editor: "\(member.names.editor)", device: "\(member.names.device)", home: path,
            recovery: recovery)
    }

    /// Runs `make` on behalf of `byline`, which reads the result as JSON from a pipe. Errors are
    /// printed with the prefix `byline:`.
    static func answer(_ make: () async throws -> Membership) async throws {
        do {
            let answer = try APICoding.encode(try await make())
            try StandardStream.output.write(String(decoding: answer, as: UTF8.self) + "\n")
        } catch let failure as StreamFailure {
            throw failure
        } catch {
            try StandardStream.error.write("byline: \(error)\n")
            throw ExitCode.failure
        }
    }
}
