internal import BylineClient
internal import LocalAPI
internal import NIOCore
internal import Newsroom
internal import Node
internal import Replication
public import ServiceLifecycle

/// Publishes changes that have no event of their own: who has seen a claim, who is active, and the
/// daemon's warnings. A page that follows the events therefore never needs to poll.
public struct Refresher: Service {
    private let newsroom: LocalNewsroom

    public init(newsroom: LocalNewsroom) { self.newsroom = newsroom }

    private var node: NodeActor { newsroom.node }
    private var hub: EventHub { newsroom.hub }
    private var rateLimiter: EventRateLimiter { newsroom.events.rateLimiter }

    /// The state that is visible to people.
    struct VisibleState {
        var locks: [ArticleID: VisibleLock] = [:]
        var members: [String: BylineClient.Presence] = [:]
        var daemon: DaemonSummary?
        /// The number of subscriptions so far. A new subscriber may have received a slightly
        /// outdated daemon summary.
        var subscriptionCount: UInt64 = 0

        /// Makes these members and locks count as changed.
        mutating func forget(_ mentioned: (members: Set<String>, articles: Set<String>)) {
            for member in mentioned.members { members[member] = nil }
            for article in mentioned.articles.compactMap({ try? ArticleID($0) }) {
                locks[article] = nil
            }
        }

        func changes(since last: VisibleState) -> VisibleChanges {
            let others = members.values.filter { !$0.looks(like: last.members[$0.member]) }
            // A lock shows its holder's names and activity.
            let ids = Set(others.compactMap { Bytes32(hex: $0.member).map { MemberID($0) } })
            let changed = locks.filter { $1 != last.locks[$0] || $1.shows(anyOf: ids) }
            let isSame = daemon == last.daemon && subscriptionCount == last.subscriptionCount
            return VisibleChanges(
                articles: Set(changed.keys), members: Set(others.map(\.member)),
                daemon: isSame ? nil : daemon)
        }
    }

    /// The parts of an article's claims that can change without an event. An idle daemon repeatedly
    /// builds one for every article, so it contains no strings.
    struct VisibleLock: Equatable {
        private let claim: StampID?
        private let isEstablished: Bool?
        private let isUnverified: Bool
        /// An earlier holder's save may be recorded late.
        private let saved: WallTime?
        /// The minutes by which the holder's clock is ahead. The lock's times depend on it.
        private let clockLead: Int64?
        private let handover: Handover?
        private let seenBy: SeenBy?
        private let pending: [PendingView]

        init?(_ article: ArticleID, _ contest: Contest, in state: NewsroomState) {
            let lock = contest.lock
            guard lock != nil || !contest.pending.isEmpty else { return nil }
            claim = lock?.claim.id
            isEstablished = lock?.isEstablished
            isUnverified =
                lock.flatMap { state.locking.claims.unverifiedReason(about: $0.claim) } != nil
            saved = state.locking.claims.lastRevision(of: article)?.at
            clockLead = claim.flatMap { state.peers.clockLead(of: $0.member) }.map {
                Int64((Double($0.milliseconds) / 60_000).rounded())
            }
            handover = lock.flatMap { state.locking.handover(before: $0.claim) }
            let own = claim?.member == state.member ? state.locking.claims.lock(of: article) : nil
            seenBy = own.flatMap { own in own.seenBy.map { SeenBy(count: $0, of: own.membersHere) }
            }
            pending = contest.pending.isEmpty ? [] : state.locking.claims.pending(of: article)
        }

        func shows(anyOf members: Set<MemberID>) -> Bool {
            claim.map { members.contains($0.member) } == true
                || !pending.isEmpty && !members.isEmpty
        }
    }

    /// The differences between two visible states.
    struct VisibleChanges {
        let articles: Set<ArticleID>
        let members: Set<String>
        let daemon: DaemonSummary?
    }

    /// Run it on the node's event loop, so that an idle daemon wakes no other thread.
    public func run() async throws {
        try? await cancelWhenGracefulShutdown {
            var last = VisibleState()
            while true {
                try await pause()
                await refresh(&last)
            }
        }
    }

    /// Does the work of one interval.
    func refresh(_ last: inout VisibleState) async {
        await node.read { state in
            if rateLimiter.endsGap(at: state.now.monotonic) { hub.resetStreams() }
            newsroom.remind(in: state)
        }
        last.forget(newsroom.events.mentions.take())
        // The first subscriber gets a full refresh, because its snapshot may be one interval old.
        guard hub.count > 0 else { return last = VisibleState() }
        let state = await node.read { $0 }
        let scan = { @Sendable [last] () async -> (VisibleState, VisibleChanges) in
            let visible = await self.visibleState(at: state)
            return (visible, visible.changes(since: last))
        }
        // Scanning a thousand locks would block the node's loop, but a short scan takes less
        // time than waking another thread.
        let size = state.contests.count + state.roster.members.count
        let isShort = size <= NewsroomAPILimits.shortScan
        let (visible, news) = isShort ? await scan() : await runOffLoop(scan)
        last = visible
        await publish(news)
    }

    /// Waits for one interval with the loop's own timer. `Task.sleep` would wake two more threads.
    private func pause() async throws {
        let timer = node.eventLoop.scheduleTask(in: TimeAmount(NewsroomAPILimits.refresh)) {}
        try await withTaskCancellationHandler {
            try await timer.futureResult.get()
        } onCancel: {
            timer.cancel()
        }
    }

    private func visibleState(at state: NewsroomState) async -> VisibleState {
        let views = Views(state: state)
        var visible = VisibleState()
        visible.subscriptionCount = hub.subscriptionCount
        visible.daemon = await newsroom.summary(of: state)
        visible.locks.reserveCapacity(state.contests.count)
        for (article, contest) in state.contests {
            visible.locks[article] = VisibleLock(article, contest, in: state)
        }
        for id in state.roster.orderedIDs {
            visible.members["\(id)"] = state.locking.presence(of: id, editing: []).map {
                views.presence($0)
            }
        }
        return visible
    }

    /// Publishes the changes. It reads the state again on the node's loop, so the published values
    /// are never older than earlier events.
    private func publish(_ news: VisibleChanges) async {
        guard !news.articles.isEmpty || !news.members.isEmpty || news.daemon != nil else { return }
        var rest = await sorted(news.articles)[...]
        while rest.count > NewsroomAPILimits.locksAtOnce {
            await publish(rest.prefix(NewsroomAPILimits.locksAtOnce), members: [], daemon: nil)
            rest = rest.dropFirst(NewsroomAPILimits.locksAtOnce)
            await node.letLoopRead()
        }
        await publish(rest, members: news.members, daemon: news.daemon)
    }

    private func sorted(_ articles: Set<ArticleID>) async -> [ArticleID] {
        guard articles.count > NewsroomAPILimits.shortScan else { return articles.sorted() }
        return await runOffLoop { articles.sorted() }
    }

    private func publish(
        _ articles: ArraySlice<ArticleID>, members: Set<String>, daemon: DaemonSummary?
    ) async {
        await node.read { [hub] state in
            let views = Views(state: state)
            let text = "\(articles.count) locks and \(members.count) members have changed"
            hub.publish(
                Event(.refreshed, text) {
                    $0.locks = articles.flatMap { views.locks(of: $0) }
                    $0.presence = state.roster.orderedIDs.filter { members.contains("\($0)") }
                        .compactMap { state.locking.presence(of: $0) }.map { views.presence($0) }
                    $0.daemon = daemon
                })
        }
    }
}

extension BylineClient.Presence {
    /// Returns whether the two look the same to people.
    fileprivate func looks(like last: BylineClient.Presence?) -> Bool {
        guard let last else { return false }
        return state == last.state && activity == last.activity && viewing == last.viewing
            && editor == last.editor && device == last.device && role == last.role
            && isOwn == last.isOwn && away?.note == last.away?.note && folders == last.folders
            && person == last.person && lastActive.isNear(last.lastActive)
    }
}

extension Timestamp? {
    /// Returns whether two times look the same to people. They are accurate only to the minute.
    fileprivate func isNear(_ other: Timestamp?) -> Bool {
        guard let self, let other else { return (self == nil) == (other == nil) }
        return abs(self.milliseconds - other.milliseconds) < 120_000
    }
}
