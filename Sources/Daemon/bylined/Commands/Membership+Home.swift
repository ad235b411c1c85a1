internal import BylineClient
internal import Newsroom
internal import Storage
internal import Wire

extension Membership {
    /// Creates a newsroom in a home that is new, or whose editor is a former member or has agreed
    /// to replace her newsroom.
    static func found(
        _ name: Text, policy: LockPolicy, by names: Names, in home: HomeLocation, replacing: Bool
    ) async throws -> Membership {
        let mayReplace = replacing || StoredMembership(of: home)?.member == nil
        guard mayReplace, let change = try await NewsroomChange(of: home, isConfirmed: replacing)
        else {
            return try found(name, policy: policy, by: names, at: home.state)
        }
        return try await change.found(name, policy: policy, by: names)
    }

    /// Creates a newsroom, and a home for its first member.
    static func found(_ name: Text, policy: LockPolicy, by names: Names, at home: String) throws
        -> Membership
    {
        let identity = try Home.prepareIdentity(at: home)
        let founded = Founding.found(name: name, policy: policy, names: names, identity: identity)
        try Home.create(
            at: home, identity: identity, newsroom: founded.newsroom,
            records: [.fact(founded.genesis), .newsroomKey(founded.newsroomKey)])
        return try Membership(of: home, recovery: founded.recovery)
    }

    /// Reads the membership of a home that has just created or joined a newsroom.
    init(of path: String, recovery: String? = nil) throws {
        let home = try Home.open(at: path)
        let repository = try home.repository()
        let facts = try repository.load(member: home.identity.member, newsroom: home.newsroom).facts
        try repository.close()
        var known = FactSet(newsroom: home.newsroom)
        _ = known.merge(facts, hash: Signer(identity: home.identity, newsroom: home.newsroom).hash)
        let roster = known.roster
        guard let genesis = roster.genesis, let member = roster.members[home.identity.member] else {
            throw Obstacle("\(path) has no membership record for this machine; run `byline status`")
        }
        self.init(
            newsroom: "\(home.newsroom)", name: "\(genesis.name)", member: "\(member.id)",
            editor: "\(member.names.editor)", device: "\(member.names.device)", home: path,
            recovery: recovery)
        guard let namesake = People(known).namesakes(of: member.id).first,
            let names = roster.members[namesake]?.names
        else { return }
        warning =
            Holder(
                member: "\(namesake)", editor: "\(names.editor)", device: "\(names.device)",
                isSelf: false
            ).namesakeWarning
    }
}
