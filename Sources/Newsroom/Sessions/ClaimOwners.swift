/// The local owners of one of this member's claims. The claim is released when no owner remains.
/// See Architecture.md, Sessions.
public struct ClaimOwners: Hashable, Sendable, Codable {
    /// The editor claimed it outside of any session: it stays until it is released by hand.
    public internal(set) var isLasting: Bool
    /// The sessions that claimed it, each once: the article goes on in the last.
    public internal(set) var sessions: [SessionID]

    /// Owners; by default the daemon itself.
    public init(isLasting: Bool = true, sessions: [SessionID] = []) {
        self.isLasting = isLasting
        self.sessions = sessions
    }

    var isEmpty: Bool { !isLasting && sessions.isEmpty }

    /// Another claim of the same member, for a session or for none.
    mutating func add(_ session: SessionID?) {
        guard let session else { return isLasting = true }
        remove(session)
        sessions.append(session)
    }

    mutating func remove(_ session: SessionID) { sessions.removeAll { $0 == session } }
}

/// Where an article goes on that a session of this machine claimed.
public enum Whereabouts: String, Hashable, Sendable, CaseIterable {
    /// In a newer session, until that ends; nothing is released.
    case elsewhere
    /// In this session again: the newer one has ended.
    case here
    /// Nowhere: its editor released it, or gave it away.
    case nowhere
}
