import Newsroom
import Replication

@testable import Simulator

extension Cluster {
    /// Returns three connected machines under a policy.
    static func office(under policy: LockPolicy) -> Cluster {
        office(3, founded: policy == .quorum ? .quorum : .advisory)
    }
}

extension Node {
    /// Opens or reconnects an agent's session.
    @discardableResult
    func openAgent(_ number: UInt64 = 1, isExclusive: Bool = true) -> SessionID {
        let id = SessionID(high: 7, low: number)
        ask(.openSession(id, agent: AgentWorkload.name, isExclusive: isExclusive))
        return id
    }

    @discardableResult
    func claim(_ article: ArticleID, in session: SessionID, lease: Span? = nil) -> Reply? {
        var details = ClaimDetails(session: session)
        details.lease = lease
        return ask(.claim(article, details, offline: false))
    }

    /// Asks the holder for an article, with the shortest time to answer.
    @discardableResult
    func ask(for article: ArticleID, in session: SessionID) -> Reply? {
        ask(AgentWorkload.ask(for: article, in: session))
    }

    func owners(of article: ArticleID) -> ClaimOwners? {
        state.locking.sessionTable.claimOwners[article]
    }
}

extension Reply {
    /// Whether it refuses a request because another program on the machine has the claim.
    var isExclusiveRefusal: Bool {
        if case .refused(_, .exclusive) = self { true } else { false }
    }
}
