internal import Foundation
internal import GRDB
public import NewsroomValues
public import Replication

/// Selects tenures. A tenure must match every field that is set.
public struct TenureFilter: Sendable {
    /// Which of the matching tenures to return.
    public enum Extent: Sendable {
        /// At most this many, the newest ones.
        case newest(Int)
        /// A page of whole articles, which follow this id in the order of their bytes.
        case page(afterArticle: [UInt8])
    }

    let extent: Extent
    /// The articles, of which any may match; empty for all.
    public var articles: [ArticleID] = []
    /// The holders, of whom any may match.
    public var members: [MemberID]?
    /// The desks, of which any may match; empty for all.
    public var desks: [String] = []
    /// A time at which the tenure was in progress.
    public var at: WallTime?
    /// A time before which it had not ended.
    public var since: WallTime?
    /// A time before which it began.
    public var until: WallTime?
    /// Whether to read each tenure's signed changes too.
    public var wantsChanges = false

    /// Creates a filter that every tenure matches.
    public init(_ extent: Extent) { self.extent = extent }

    fileprivate var condition: SQL {
        var terms: [SQL] = ["1"]
        if !articles.isEmpty { terms.append("article IN \(Set(articles).map(\.data))") }
        if let members { terms.append("member IN \(members.map(\.key.data))") }
        if !desks.isEmpty { terms.append("desk IN \(Array(Set(desks)))") }
        if let time = at?.millisecondsSinceEpoch {
            terms.append("since <= \(time) AND ends > \(time)")
        }
        if let since { terms.append("ends >= \(since.millisecondsSinceEpoch)") }
        if let until { terms.append("since < \(until.millisecondsSinceEpoch)") }
        return terms.joined(separator: " AND ")
    }
}

public struct TenurePage: Sendable {
    /// The tenures in the order of their start, newest last.
    public var tenures: [PastTenure] = []
    /// Whether older tenures were omitted.
    public var isCut = false
    /// When the oldest change in the journal was learned, or nil if the journal is empty.
    public var begins: WallTime?
    /// The article after which the next page begins; nil if none follows.
    public var lastArticle: [UInt8]?
    /// The desks of all tenures, sorted, if the filter names a desk and nothing matches.
    public var desks: [String]?
}

extension TenureIndex {
    func page(_ filter: TenureFilter, in db: Database) throws -> TenurePage {
        var page = TenurePage()
        var filter = filter
        // SQLite's NOCASE knows only ASCII, so look for each spelling that is in use.
        let all = "SELECT DISTINCT desk FROM past_tenures WHERE desk IS NOT NULL ORDER BY 1"
        let known = filter.desks.isEmpty ? nil : try String.fetchAll(db, sql: all)
        filter.desks += (known ?? []).filter { [filter] in
            filter.desks.contains(where: $0.isSameDesk)
        }
        var source: SQL = "past_tenures WHERE \(filter.condition)"
        var limit = Int(Int32.max)
        switch filter.extent {
        case .newest(let count): limit = count
        case .page where !filter.articles.isEmpty: break
        case .page(let start):
            source = """
                past_tenures INDEXED BY past_tenures_by_article
                WHERE \(filter.condition) AND article > \(Data(start))
                """
            let last: SQLRequest<Data> = """
                SELECT article FROM \(source) ORDER BY 1 LIMIT 1 OFFSET \(StorageLimits.journalPage)
                """
            if let last = try last.fetchOne(db) {
                source = "\(source) AND article <= \(last)"
                page.lastArticle = Array(last)
            }
        }
        let request: SQLRequest<Row> = """
            SELECT * FROM \(source) ORDER BY since DESC, lamport DESC, member DESC, article DESC
            LIMIT \(limit + 1)
            """
        let rows = try request.fetchCursor(db)
        while let row = try rows.next() {
            let cells = CheckedRow(row: row, table: "past_tenures", path: journal.path)
            let isFull = page.tenures.count == limit
            if try isFull || cells.number("is_cut", as: Int.self) == 1 { page.isCut = true }
            guard !isFull else { break }
            page.tenures.append(try tenure(cells, withChanges: filter.wantsChanges, in: db))
        }
        page.tenures.reverse()
        page.begins = try Int64.fetchOne(db, sql: "SELECT min(learned) FROM changes")
            .map { WallTime(millisecondsSinceEpoch: $0) }
        if page.tenures.isEmpty { page.desks = known }
        return page
    }
}
