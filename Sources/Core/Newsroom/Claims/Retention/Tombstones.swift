internal import Replication

/// This member's releases, and the progress of their collection.
///
/// Invariant: this member holds none of the listed articles, and each of its releases is listed.
struct Tombstones: Hashable, Sendable {
    let limits: RetentionPolicy
    private var releaseTimes: [ArticleID: Moment] = [:]
    private var lastCollection: Moment?
    private var collection: CollectionPlan?

    init(limits: RetentionPolicy) { self.limits = limits }

    func isValid(in table: LockTable, of member: MemberID) -> Bool {
        table.contests.allSatisfy { article, contest in
            guard let own = contest.contenders[member] else { return true }
            return own.claim.isHeld == (releaseTimes[article] == nil)
        }
    }

    var count: Int { releaseTimes.count }

    var oldestFirst: [ArticleID] {
        releaseTimes.sorted { ($0.value, $0.key) < ($1.value, $1.key) }.map(\.key)
    }

    /// Returns the articles that were released before a moment, sorted.
    func released(before moment: Moment) -> [ArticleID] {
        guard releaseTimes.values.contains(where: { $0 < moment }) else { return [] }
        return releaseTimes.filter { $0.value < moment }.keys.sorted()
    }

    mutating func add(_ article: ArticleID, at moment: Moment) { releaseTimes[article] = moment }

    mutating func remove(_ article: ArticleID) { releaseTimes[article] = nil }

    mutating func removeAll() { releaseTimes = [:] }

    func wereCollected(within span: Span, at moment: Moment) -> Bool {
        lastCollection.map { moment - $0 < span } ?? false
    }

    /// Returns the collection that an instance has begun. An earlier instance's is void.
    func collection(of instance: Instance) -> CollectionPlan? {
        collection?.instance == instance ? collection : nil
    }

    mutating func recordCollection(at moment: Moment, remaining: CollectionPlan? = nil) {
        lastCollection = moment
        collection = remaining
    }
}

/// A collection that has begun. Nothing is deleted before its last step, so a crash loses nothing.
struct CollectionPlan: Hashable, Sendable {
    let instance: Instance
    /// The entries up to this version end with the collection.
    let floor: Version
    /// The articles whose claims are still to be written above the floor.
    var live: ArraySlice<ArticleID>
    let dead: [ArticleID]
    /// The articles whose releases stay, but lose their details.
    let expiring: Set<ArticleID>
}

/// Limits on retained tombstones and promises. The simulator lowers them, because its runs are much
/// shorter than the horizon.
package struct RetentionPolicy: Hashable, Sendable {
    /// The number of released claims kept within the horizon.
    package var releases = NewsroomLimits.releases
    /// The number of articles without claims whose promises are kept.
    package var promises = NewsroomLimits.promisedArticles

    package init() {}

    /// The smallest limits, for tests.
    package static let minimal: RetentionPolicy = {
        var keeping = RetentionPolicy()
        keeping.releases = 0
        keeping.promises = 0
        return keeping
    }()
}
