package import Replication

/// Selection and rotation of the newsroom key.
extension MembershipLayer {
    /// Returns whether a peer may be sent the key. A peer without a sealed box either joined after
    /// the rotation or was removed before it. Only a node that knows all the removals behind the
    /// rotation can distinguish the two.
    package func mayHaveKey(_ other: MemberID) -> Bool {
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
    package mutating func rotateKeyIfDue(here: Set<MemberID>, _ out: inout Outbox) {
        guard facts.needsRotation, isAdmin else { return keyring.cancelRotation() }
        let turn = roster.orderedIDs.filter { other in
            other < member && roster.members[other]?.role == .admin
                && here.contains(other)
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
                    generation: generation, lamport: node.clock.tick(),
                    removed: facts.removedDigest,
                    recipients: recipients)))
    }

    /// Installs and persists a key if the facts permit it, and returns whether they do.
    package mutating func install(_ key: NewsroomKey, _ out: inout Outbox) -> Bool {
        guard keyring.install(key, after: facts.keyRotation?.rotation) else { return false }
        out.write([.newsroomKey(key)])
        return true
    }
}
