import Newsroom
import Replication
import TestSupport
import Testing
import Wire

/// Today's code reads what released daemons sent, and writes the same bytes for the same values.
@Suite(.long) struct ReleasedTrafficTests {
    @Test(
        "a store that receives the traffic shows the members and locks that the release showed",
        arguments: Release.withTraffic, Release.policies)
    func replay(release: Release, policy: String) throws {
        let traffic = try RecordedTraffic(release, policy: policy)
        let state = try ReplayedNode(traffic).state
        let members = state.roster.members.values.map {
            RecordedTraffic.Shown.Member(
                member: "\($0.id)", editor: "\($0.names.editor)", role: $0.role.rawValue)
        }
        let locks = state.locking.claims.locks.map {
            RecordedTraffic.Shown.Lock(
                article: "\($0.claim.article)", claim: "\($0.claim.id)",
                term: $0.claim.term.number, established: $0.isEstablished)
        }
        #expect(state.policy.rawValue == policy)
        #expect(Set(members) == traffic.shown.members)
        #expect(Set(locks) == traffic.shown.locks)
        #expect(!locks.isEmpty && state.locking.claims.locks.allSatisfy { $0.condition == .held })
        #expect(state.roster.removed.count == 1)
    }

    @Test(
        "every packet and frame is decoded whole, and encoded to the same bytes",
        arguments: Release.withTraffic, Release.policies)
    func roundTrip(release: Release, policy: String) throws {
        let traffic = try RecordedTraffic(release, policy: policy)
        let keys = try ReplayedNode(traffic).keys.values.sorted { $0.generation < $1.generation }
        #expect(keys.count > 1, "the removal rotates the newsroom's key")
        var codec = MessageCodec(newsroom: traffic.boot.newsroom)
        var statements = StatementCheck(traffic)
        for item in traffic.items where item.kind == .packet || item.kind == .frame {
            let envelope =
                item.kind == .packet ? try open(item, of: traffic, keys) : try item.payload()
            let message = try codec.decode(envelope, from: .member) { _ in false }
            #expect(MessageCodec.encode(message) == envelope, "\(item.kind) at \(item.at)")
            try statements.check(message)
        }
        let common = [
            "beacon", "presence", "claim", "wish", "answer", "action", "devices", "genesis",
            "invite", "member", "admission", "withdrawal", "grant", "removal", "rename",
            "newsroomKey",
        ]
        let voting = policy == "quorum" ? ["ack", "configuration", "seal", "acceptance"] : []
        #expect(Set(common + voting).subtracting(statements.kinds) == [])
        #expect(!statements.kinds.contains("unknown"))
    }

    /// The envelope in a packet. Expects that sealing it again gives the same packet.
    private func open(
        _ item: RecordedTraffic.Item, of traffic: RecordedTraffic, _ keys: [NewsroomKey]
    ) throws -> [UInt8] {
        let packet = try item.payload()
        let newsroom = traffic.boot.newsroom
        let sender = try traffic.identity(of: item.sender).member
        for key in keys {
            var opener = Opener(newsroom: newsroom, key: key)
            do {
                let opened = try opener.open(packet) {
                    $0 == MemberTag(sender, in: newsroom) ? sender : nil
                }
                let sealer = Sealer(
                    newsroom: newsroom, member: sender, instance: opened.instance, key: key)
                #expect(try sealer.seal(opened.payload) == packet, "packet at \(item.at)")
                return opened.payload
            } catch WireError.otherKey {
                continue
            }
        }
        throw NotAsExpected(description: "no key opens the packet at \(item.at)")
    }
}
