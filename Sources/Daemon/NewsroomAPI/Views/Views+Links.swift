internal import BylineClient
internal import Newsroom
internal import Replication

/// Which member hears which, and by which path.
extension Views {
    var links: [MemberLinks] {
        let unsynced = state.peers.unsyncableMembers
        return state.roster.orderedIDs.map { member in
            let isSelf = member == state.member
            return MemberLinks(
                holder: holder(member),
                state: state.locking.presence(of: member, editing: []).map { presence($0).state }
                    ?? .gone,
                version: isSelf ? Version.current : state.log.software(of: member),
                addresses: state.peers.addresses(of: member).map(\.description),
                clockLead: isSelf ? 0 : state.peers.measuredClockLead(of: member)?.milliseconds,
                cloned: state.peers.isDuplicated(member), unsynced: unsynced.contains(member),
                hears: paths(to: member))
        }
    }

    private func paths(to listener: MemberID) -> [MemberPath]? {
        var paths: [MemberPath] = []
        for other in state.roster.orderedIDs where other != listener {
            guard let path = state.peers.path(from: other, to: listener) else { return nil }
            paths.append(
                MemberPath(
                    member: "\(other)", via: PathKind(rawValue: "\(path.kind)"),
                    linked: path.isLinked, dialFails: path.isDialFailing,
                    multicastLoss: path.multicastLoss))
        }
        return paths
    }
}
