internal import BylineClient
internal import Foundation
internal import LocalAPI
internal import Newsroom
internal import Node
internal import Replication
internal import Wire

extension LocalNewsroom {
    /// The routes for the editor's other devices, unseen notices and configured peers.
    var peopleRoutes: [Route] {
        [
            Route(.devices) { _, _ in await node.read { Views(state: $0).devices } },
            Route(.linkDevice) { _, request in try await linkDevice(request) },
            Route(.notices) { _, _ in await read { $0.unseen } },
            Route(.markSeen) { _, request in try await markSeen(request) },
        ] + peerRoutes + networkRoutes
    }

    func presence(_ query: (desks: [String], editors: [String])) async throws(APIError)
        -> [BylineClient.Presence]
    {
        try await read { views in
            Result { () throws(APIError) in
                let all = views.presence(desks: query.desks)
                guard let named = try members(called: query.editors, among: views.people) else {
                    return all
                }
                let people: [String?] = named.map { "\(views.person(of: $0))" }
                return all.filter { people.contains($0.person) }
            }
        }.get()
    }

    private func linkDevice(_ request: DeviceRequest) async throws(APIError) -> [Device] {
        let other = try await member(called: request.member)
        let answer = try await ask(.vouch(other, isOwn: request.own != false)) { reply, state in
            (reply, Views(state: state).devices)
        }
        switch answer.0 {
        case .full(let limit):
            throw .limit("an editor can link at most \(limit) other devices; unlink one first")
        case .forbidden:
            throw .forbidden(
                "that device is this machine, or is not a member of the newsroom; GET "
                    + "/v1/members lists the members")
        default: return answer.1
        }
    }

    // MARK: Notices

    func markSeen(_ request: SeenRequest) async throws(APIError) -> SeenNotices {
        let ids = try request.notices.map(noticeID)
        if request.alertsThrough != nil || request.alerts != nil {
            let numbers = Set(request.alerts ?? [])
            folders.alerts.markSeen { $0 <= request.alertsThrough ?? 0 || numbers.contains($0) }
            await storeAlerts()
        }
        let seen = try await ask(.see(ids)) { reply, _ -> [StampID] in
            guard case .seen(let ids) = reply else { return [] }
            return ids
        }
        return SeenNotices(seen: seen.map { "\($0)" })
    }

    func noticeID(_ text: String) throws(APIError) -> StampID {
        guard let id = StampID(text) else {
            throw .badRequest(
                "\"\(text.prefix(64))\" is not a notice id; use an id from GET /v1/notices")
        }
        return id
    }
}

extension Views {
    /// The editor's other devices, whether linked by this member, by the other device, or by both.
    var devices: [Device] {
        state.roster.orderedIDs.compactMap { other in
            guard other != state.member else { return nil }
            let isVouched = state.vouches(for: other)
            let isOffered = state.locking.claims.linkedDevices(by: other).contains(state.member)
            guard isVouched || isOffered else { return nil }
            return Device(
                holder: holder(other),
                state: isVouched && isOffered ? .own : isVouched ? .waiting : .offered)
        }
    }

    /// Returns the lowest id among the machines that are linked with a member, directly or not.
    func person(of member: MemberID) -> MemberID {
        state.locking.claims.machines(ofEditorAt: member).min() ?? member
    }

    /// Returns the machine at which an editor most likely sits; nil if these are several people's.
    func likeliestMachine(among machines: [MemberID]) -> MemberID? {
        guard Set(machines.map(person)).count == 1 else { return nil }
        func rank(_ id: MemberID) -> (Int, WallTime) {
            (state.peers[id]?.status == .here ? 1 : 0, state.locking.lastActive(id) ?? .unknown)
        }
        return machines.max { rank($0) < rank($1) }
    }

    /// The other members that have this editor's name, and are not linked with her.
    var namesakes: [MemberID] {
        people.namesakes(of: state.member).filter { person(of: $0) != person(of: state.member) }
    }

    /// Returns whether this member and `other` have both confirmed that they are the same editor.
    func isOwn(_ other: MemberID) -> Bool {
        state.vouches(for: other)
            && state.locking.claims.linkedDevices(by: other).contains(state.member)
    }
}

extension StampID {
    /// Parses the `stamp-member` form of `description`. Returns nil for any other text.
    init?(_ description: String) {
        let parts = description.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.count == 2, parts[0].count <= 16, parts[0].allSatisfy(\.isNumber),
            let lamport = UInt64(parts[0]), let key = Bytes32(hex: parts[1])
        else { return nil }
        self.init(lamport: LamportStamp(clamping: lamport), member: MemberID(key))
    }
}
