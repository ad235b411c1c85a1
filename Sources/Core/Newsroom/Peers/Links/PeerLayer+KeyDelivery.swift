internal import Replication

/// Receives the newsroom key, and passes it on.
extension PeerLayer {
    /// Installs the key of the current rotation, if it is sealed to this member.
    ///
    /// While no rotation is in effect, the node keeps its key until an admin rotates. That is the
    /// initial key, or a key whose author was removed.
    package mutating func installRotatedKey(_ out: inout Outbox) {
        guard let (author, rotation) = facts.keyRotation,
            !membership.keyring.holdsKey(of: rotation),
            let box = rotation.box(for: member),
            let key = out.signing.openKey(box, generation: rotation.generation, by: author)
        else { return }
        use(key, except: nil, &out)
    }

    /// Handles a newsroom key from a peer. It is accepted if it matches the current rotation or,
    /// without a rotation, if it is the first key. A peer that presented an expired invite proves
    /// with the key that it was admitted earlier: the facts that it has brought are then returned.
    package mutating func receive(_ key: NewsroomKey, on id: LinkID, _ out: inout Outbox) -> [Fact]?
    {
        guard key != membership.keyring.newsroomKey else { return linkTable.takeExpired(on: id) }
        if linkTable.links[id]?.isGreeted == true {
            use(key, except: id, &out)
        } else if membership.keyring.newsroomKey == nil {
            node.drop(.outOfPlace)
        }
        return nil
    }

    /// Installs a key if the facts permit it, and sends it to the peers that joined after it was
    /// sealed.
    private mutating func use(_ key: NewsroomKey, except source: LinkID?, _ out: inout Outbox) {
        let rotation = facts.keyRotation?.rotation
        guard trusts(source, &out), membership.install(key, &out) else { return }
        let sealed = Set(rotation?.boxes.map(\.member) ?? [])
        let targets = linkTable.greeted(except: source).filter { id in
            linkTable.links[id].map { !sealed.contains($0.member) } ?? false
        }
        sendKey(to: targets, &out)
    }

    /// Sends the key once over each of these links whose peer may have it.
    package mutating func sendKey(to ids: [LinkID], _ out: inout Outbox) {
        guard let newsroomKey = membership.keyring.newsroomKey else { return }
        let allowed = ids.filter {
            linkTable.links[$0].map { membership.mayHaveKey($0.member) } ?? false
        }
        if allowed.count < ids.count { node.mark(.keyWithheld) }
        out.send(
            .newsroomKey(newsroomKey), to: linkTable.handKey(newsroomKey.generation, to: allowed))
    }
}
