/// What keeps one of this member's claims: its lifetime, and the sessions that have claimed it.
public struct ClaimOwners: Hashable, Sendable, Codable {
    /// How long the claim lasts.
    public package(set) var lifetime: Lifetime
    /// The sessions that claimed the article, without duplicates. Editing continues in the last.
    public internal(set) var sessions: [SessionID]
    /// Whether the claim lasted until opened before a session opened it. This is not stored.
    package var wasUntilOpened = false

    /// Creates the owners. By default, the claim lasts until it is released.
    public init(_ lifetime: Lifetime = .untilReleased, sessions: [SessionID] = []) {
        self.lifetime = lifetime
        self.sessions = sessions
    }

    /// Creates the owners from the database's columns. A claim that is not lasting and has no
    /// sessions lasts until it is opened.
    public init(isLasting: Bool, sessions: [SessionID]) {
        self.init(
            isLasting ? .untilReleased : sessions.isEmpty ? .untilOpened : .whileOpen,
            sessions: sessions)
    }

    /// The value of the database's column `lasting`.
    public var isLasting: Bool { lifetime == .untilReleased }

    /// The owners as they are stored. The only sessions of an unopened claim are those of a merge,
    /// which claims again before it writes.
    package var stored: ClaimOwners {
        ClaimOwners(lifetime, sessions: lifetime == .untilOpened ? [] : sessions)
    }

    /// Whether nothing keeps the claim any more.
    package var isOver: Bool { lifetime == .whileOpen && sessions.isEmpty }

    /// The session that owns the claim, if nothing else keeps it.
    package var soleSession: SessionID? {
        lifetime == .whileOpen && sessions.count == 1 ? sessions.first : nil
    }

    /// Applies another request for the claim. Its session, if any, becomes the newest owner.
    package mutating func add(_ request: ClaimDetails) {
        if let session = request.session {
            remove(session)
            sessions.append(session)
        }
        switch (request.lifetime, lifetime) {
        case (.untilReleased, _): lifetime = .untilReleased
        case (.whileOpen, .untilOpened): (lifetime, wasUntilOpened) = (.whileOpen, true)
        default: break
        }
    }

    package mutating func remove(_ session: SessionID) { sessions.removeAll { $0 == session } }
}

/// Where editing continues for an article that a session on this machine claimed.
public enum SessionPlacement: String, Hashable, Sendable, CaseIterable {
    /// In a newer session, until that ends. The claim is not released.
    case elsewhere
    /// In this session again, because the newer one has ended.
    case here
    /// Nowhere, because the editor released the article or gave it away.
    case nowhere
}
