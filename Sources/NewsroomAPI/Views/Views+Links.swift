internal import BylineClient
internal import Newsroom
internal import Replication

/// Which member hears which, and by which path.
extension Views {
    var links: [MemberLinks] {
        let unsynced = state.unsyncableMembers
        return state.roster.orderedIDs.map { member in
            let isSelf = member == state.member
            return MemberLinks(
                holder: holder(member),
                state: state.presence(of: member, editing: []).map { presence($0).state } ?? .gone,
                version: isSelf ? Version.current : state.software(of: member),
                addresses: state.addresses(of: member).map(\.description),
                clockLead: isSelf ? 0 : state.measuredClockLead(of: member)?.milliseconds,
                cloned: state.isCloned(member), unsynced: unsynced.contains(member),
                hears: paths(to: member))
        }
    }

    private func paths(to listener: MemberID) -> [MemberPath]? {
        var paths: [MemberPath] = []
        for other in state.roster.orderedIDs where other != listener {
            guard let path = state.path(from: other, to: listener) else { return nil }
            paths.append(
                MemberPath(
                    member: "\(other)", via: PathKind(rawValue: "\(path.kind)"),
                    linked: path.isLinked, dialFails: path.isDialFailing,
                    multicastLoss: path.multicastLoss))
        }
        return paths
    }
}
