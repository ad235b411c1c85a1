package import BylineClient
internal import LocalAPI
internal import Newsroom
internal import Node
package import Pairing
internal import Replication
internal import Wire

/// What joining by six digits needs from the newsroom.
extension LocalNewsroom {
    /// Throws unless this member is an admin.
    package func doorGreeting() async throws(APIError) -> Greeting {
        let state = await node.read { $0 }
        guard let own = state.roster.members[state.member], own.role == .admin,
            let name = state.roster.genesis?.name
        else { throw .forbidden("only an admin can do that; \(Views(state: state).whomToAsk)") }
        return Greeting(
            newsroom: state.membership.newsroom.bytes, name: name,
            admin: Party(editor: own.names.editor, device: own.names.device))
    }

    /// Signs an editor's invite for one use, and returns its code.
    package func signDoorInvite() async throws(APIError) -> String {
        let expires = try expiry(in: NewsroomAPILimits.doorInviteSeconds)
        let code = JoinCode(
            newsroom: await node.read(\.membership.newsroom),
            secret: InviteSecret(atDoorOf: identity, until: expires))
        try await adopt(.invite(code.invite(by: identity.member, until: expires)))
        return code.text
    }

    /// The unused invites of this member's doors, by their codes, including those of earlier runs.
    package func unusedDoorInvites() async -> [String] {
        await node.read { doorInvites(in: $0).map(\.code) }
    }

    /// Does nothing if the invite has been used.
    package func withdrawDoorInvite(_ code: String) async throws(APIError) {
        let invite = await node.read { doorInvites(in: $0).first { $0.code == code } }
        if let invite { try await adopt(.withdraw(invite.id)) }
    }

    private func doorInvites(in state: NewsroomState) -> [(id: FactID, code: String)] {
        let newsroom = state.membership.newsroom
        return state.roster.usesLeft.keys.compactMap { id in
            guard let fact = state.facts.facts[id], fact.author == state.member,
                case .invite(let invite) = fact.body
            else { return nil }
            let secret = InviteSecret(atDoorOf: identity, until: invite.expires)
            guard secret.key(in: newsroom) == invite.inviteKey else { return nil }
            return (id, JoinCode(newsroom: newsroom, secret: secret).text)
        }
    }
}
