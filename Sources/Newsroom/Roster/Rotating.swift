internal import Replication

/// Selection, distribution and rotation of the newsroom key.
extension NewsroomState {
    /// Installs the key of the current rotation, if it is sealed to this member.
    ///
    /// While no rotation is in effect, the node keeps its key until an admin rotates. That is the
    /// initial key, or a key whose author was removed.
    mutating func installRotatedKey(_ out: inout Outbox) {
        guard let (author, rotation) = facts.keyRotation, !keyring.holdsKey(of: rotation),
            let box = rotation.box(for: member),
            let key = out.signing.openKey(box, generation: rotation.generation, by: author)
        else { return }
        use(key, except: nil, &out)
    }

    /// Handles a newsroom key from a peer. It is accepted if it matches the current rotation or,
    /// without a rotation, if it is the first key. A peer that presented an expired invite proves
    /// with the key that it was admitted earlier.
    mutating func receive(_ key: NewsroomKey, on id: LinkID, _ out: inout Outbox) {
        guard let link = linkTable.links[id] else { return }
        if key == keyring.newsroomKey {
            guard let brought = linkTable.takeExpired(on: id) else { return }
            return merge(brought, from: id, stranger: link.member, &out)
        }
        guard link.isGreeted else {
            if keyring.newsroomKey == nil { drop(.outOfPlace) }
            return
        }
        use(key, except: id, &out)
    }

    /// Installs a key if the facts permit it, and sends it to the peers that joined after it was
    /// sealed.
    private mutating func use(_ key: NewsroomKey, except source: LinkID?, _ out: inout Outbox) {
        let rotation = facts.keyRotation?.rotation
        guard trusts(source, &out), keyring.install(key, after: rotation) else { return }
        out.write([.newsroomKey(key)])
        let sealed = Set(rotation?.boxes.map(\.member) ?? [])
        let targets = linkTable.greeted(except: source).filter { id in
            linkTable.links[id].map { !sealed.contains($0.member) } ?? false
        }
        sendKey(to: targets, &out)
    }

    /// Sends the key once over each of these links whose peer may have it.
    mutating func sendKey(to ids: [LinkID], _ out: inout Outbox) {
        guard let newsroomKey = keyring.newsroomKey else { return }
        let allowed = ids.filter { linkTable.links[$0].map { mayHaveKey($0.member) } ?? false }
        if allowed.count < ids.count { mark(.keyWithheld) }
        out.send(
            .newsroomKey(newsroomKey), to: linkTable.handKey(newsroomKey.generation, to: allowed))
    }

    /// Returns whether a peer may be sent the key. A peer without a sealed box either joined after
    /// the rotation or was removed before it. Only a node that knows all the removals behind the
    /// rotation can distinguish the two.
    private func mayHaveKey(_ other: MemberID) -> Bool {
        let rotation = facts.keyRotation?.rotation
        // The key may have been persisted although the write of its facts failed.
        guard keyring.newsroomKey?.generation ?? 1 <= rotation?.generation ?? 1 else {
            return false
        }
        guard let rotation else { return true }
        return rotation.box(for: other) != nil || rotation.removed == facts.removedDigest
    }

    /// Requests a new key if a removed member may know the current one. Admins wait in turn, so the
    /// first admin that is present usually rotates. If two rotate at once, the facts select one
    /// key.
    mutating func rotateKeyIfDue(_ out: inout Outbox) {
        guard facts.needsRotation, isAdmin else { return keyring.cancelRotation() }
        let turn = roster.orderedIDs.filter { other in
            other < member && roster.members[other]?.role == .admin
                && detector.peers[other]?.status == .here
        }.count
        guard
            let generation = keyring.requestRotation(
                after: facts.keyRotation?.rotation, turn: turn, at: moment)
        else { return }
        let recipients = roster.orderedIDs.compactMap { roster.members[$0] }.map {
            KeyRotationRequest.Recipient(member: $0.id, sealingKey: $0.sealingKey)
        }
        out.add(
            .rotateKey(
                KeyRotationRequest(
                    generation: generation, lamport: clock.tick(), removed: facts.removedDigest,
                    recipients: recipients)))
    }
}
