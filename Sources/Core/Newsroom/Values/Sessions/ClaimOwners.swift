/// The local owners of one of this member's claims. The claim is released when no owner remains.
///
/// A lock from the board's *Take over*, *Take back*, *Ask* or *Wait* lasts until the editor
/// releases it. If a page claims it, it ends with that page, unless it is a folder's file.
public struct ClaimOwners: Hashable, Sendable, Codable {
    /// Whether the editor claimed outside a session, so that the claim lasts until it is released
    /// explicitly.
    public internal(set) var isLasting: Bool
    /// The sessions that claimed the article, without duplicates. Editing continues in the last.
    public internal(set) var sessions: [SessionID]

    /// Creates the owners. By default, the daemon itself owns the claim.
    public init(isLasting: Bool = true, sessions: [SessionID] = []) {
        self.isLasting = isLasting
        self.sessions = sessions
    }

    package var isEmpty: Bool { !isLasting && sessions.isEmpty }

    /// The session that owns the claim, if there is no other owner.
    package var soleSession: SessionID? { !isLasting && sessions.count == 1 ? sessions.first : nil }

    /// Adds a session as the newest owner, or the daemon if `session` is nil.
    package mutating func add(_ session: SessionID?) {
        guard let session else { return isLasting = true }
        remove(session)
        sessions.append(session)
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
