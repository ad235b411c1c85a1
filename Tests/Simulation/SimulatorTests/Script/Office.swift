import Newsroom
import Replication

@testable import Simulator

extension Cluster {
    /// Returns machines that have connected to each other behind the office's router.
    static func office(
        _ count: Int, founded: TestNewsroom = .advisory, knowing known: Int? = nil,
        hasHistory: Bool = false
    ) -> Cluster {
        let cluster = Cluster(count, founded: founded, knowing: known, hasHistory: hasHistory)
        cluster.simulation.hasRouters = true
        cluster.run(.seconds(8))
        return cluster
    }

    /// Crashes a daemon before any of its peers' entries are on its disk.
    func crashForgettingPeers(_ index: Int) {
        crash(index)
        self[index].host.disk.apply(nodes.map { .memory(.forgetPeerEntries($0.member)) })
    }

    /// Stops these daemons, one a second.
    func goHome(_ indices: Int...) {
        for index in indices {
            run(.milliseconds(500))
            stop(index)
            run(.milliseconds(500))
        }
    }

    /// Starts these daemons, and runs until they know whether they are alone.
    func arrive(_ indices: Int...) {
        indices.forEach(start)
        run(.milliseconds(5_500))
    }
}

extension Node {
    /// Checks this member's lock as the daemon does for `byline check`.
    func check(_ article: ArticleID, from revision: String? = nil) -> Verdict {
        let copy = revision.flatMap { try? Text($0, limit: NewsroomLimits.revisionBytes) }
        dispatch(.checked(article, revision: copy))
        return state.locking.claims.check(article, nil, revision: copy)
    }

    func maySave(_ article: ArticleID, from revision: String? = nil) -> Bool {
        if case .current = check(article, from: revision) { true } else { false }
    }

    func doubt(_ article: ArticleID) -> UnverifiedReason? {
        lock(article).flatMap { state.locking.claims.unverifiedReason(about: $0.claim) }
    }

    /// Claims an article, and releases it with a revision.
    func save(_ revision: String, of article: ArticleID, from base: String? = nil) throws {
        var details = ClaimDetails()
        details.revision = try base.map { try Text($0, limit: NewsroomLimits.revisionBytes) }
        ask(.claim(article, details, offline: false))
        ask(.release(article, revision: try Text(revision, limit: NewsroomLimits.revisionBytes)))
    }

    func lastRevision(_ article: ArticleID) -> String? {
        state.locking.claims.lastRevision(of: article)?.name.description
    }
}
