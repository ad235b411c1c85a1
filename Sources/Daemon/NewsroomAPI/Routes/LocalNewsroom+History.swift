internal import BylineClient
internal import Foundation
internal import LocalAPI
internal import Newsroom
internal import Node
internal import Replication
internal import Storage
internal import TimeLimits

extension LocalNewsroom {
    func history(
        _ query: HistoryQuery
    ) async throws(APIError) -> BylineClient.History {
        let article = try query.article.map(id)
        guard let journal else {
            throw .unavailable(
                "this daemon keeps no history: its journal could not be opened; run "
                    + "`byline status` for the cause")
        }
        let start = try query.page.map(Self.articleBefore)
        let reading = await within(NewsroomAPILimits.journalAnswer) {
            () async -> Result<JournalPage, StorageError> in
            do throws(StorageError) {
                guard let start, article == nil else {
                    return .success(try await journal.changes(of: article))
                }
                return .success(try await journal.changes(afterArticle: start))
            } catch {
                return .failure(error)
            }
        }
        guard let page = try reading?.mapError({ APIError.internal("\($0)") }).get() else {
            throw .unavailable(
                "the disk that holds the history does not answer, or is very slow; the daemon "
                    + "itself runs; check the disk with `byline doctor`")
        }
        // Work on a copy, so that the query does not block the node's loop.
        let state = await node.read { $0 }
        return try HistoryAnswer(state: state, page: page).answer(query)
    }

    fileprivate static let pagePrefix = "after:"

    /// Returns the article after which a page begins; empty for the first page.
    private static func articleBefore(page: String) throws(APIError) -> String {
        if page == HistoryQuery.firstPage { return "" }
        guard page.utf8.starts(with: pagePrefix.utf8) else {
            throw .badRequest(
                "the query's page is not valid; use \(HistoryQuery.firstPage), and then each "
                    + "response's `next`", field: "page")
        }
        return String(decoding: page.utf8.dropFirst(pagePrefix.utf8.count), as: UTF8.self)
    }
}

/// Answers one history query.
struct HistoryAnswer {
    let state: NewsroomState
    let page: JournalPage

    func answer(_ query: HistoryQuery) throws(APIError) -> BylineClient.History {
        let members = try query.editor.map { name throws(APIError) in
            do throws(NameError) {
                return Set(try People(state.facts).everybody(called: name))
            } catch {
                throw .noMember(error)
            }
        }
        let all = Newsroom.History.tenures(of: page.entries, under: state.policy.rules).map(ended)
        if let desk = query.desk, query.article == nil, query.page == nil {
            try require(desk, in: all)
        }
        let fitting = all.filter { tenure in
            (members?.contains(tenure.claim.member) ?? true)
                && (query.desk.map { tenure.claim.desk?.description == $0 } ?? true)
                && (query.at.map { tenure.covers(wall($0)) } ?? true)
                && (query.since.map { since in
                    tenure.end?.at.map { $0 >= wall(since) } ?? true
                } ?? true)
        }
        let views = Views(state: state)
        let limit = query.page == nil ? NewsroomAPILimits.tenures : fitting.count
        var history = BylineClient.History(
            tenures: fitting.suffix(limit).map { view($0, views, withEvidence: query.evidence) },
            isCut: page.isTruncated || fitting.count > limit,
            begins: page.begins.map(views.timestamp))
        history.next = page.lastArticle.map { LocalNewsroom.pagePrefix + $0 }
        return history
    }

    /// Marks a tenure as ended if its claim disappeared without a release, because the claimant was
    /// removed or dropped it.
    private func ended(_ tenure: Newsroom.PastTenure) -> Newsroom.PastTenure {
        guard tenure.end == nil, !state.locking.mayStillBeHeld(tenure.claim) else { return tenure }
        var tenure = tenure
        tenure.end = Newsroom.PastTenure.End(.unknown, by: nil, at: nil, learned: nil)
        return tenure
    }

    private func require(
        _ desk: String, in tenures: [Newsroom.PastTenure]
    ) throws(APIError) {
        let known = Set(tenures.compactMap { $0.claim.desk?.description }).sorted()
        guard !known.contains(desk) else { return }
        let remedy =
            known.isEmpty
            ? "no claim has a desk yet" : "use one of \(known.joined(separator: ", "))"
        throw APIError(.noDesk, "no article of the desk \"\(desk)\" is known here; \(remedy)")
    }

    // MARK: Views

    private func view(
        _ tenure: Newsroom.PastTenure, _ views: Views, withEvidence: Bool
    ) -> BylineClient.PastTenure {
        let claim = tenure.claim
        return BylineClient.PastTenure(
            article: claim.article.description, desk: claim.desk?.description,
            title: claim.title?.description, note: claim.note?.description,
            holder: views.holder(of: claim), claim: "\(claim.id)",
            token: claim.id.lamport.value, since: views.timestamp(tenure.since),
            learned: views.timestamp(tenure.learned),
            end: tenure.end.map { end in
                var shown = BylineClient.PastTenure.End(
                    way: .init(end.way),
                    by: end.by.map { views.holder(of: $0) }
                        ?? end.heir.map { views.holder($0) },
                    at: end.at.map(views.timestamp), learned: end.learned.map(views.timestamp),
                    revision: end.revision?.description)
                let unknown = Handover(from: claim.id, changes: nil, note: nil)
                let wasMoved = end.way == .takenOver || end.way == .given
                shown.handover = (end.handover ?? (wasMoved ? unknown : nil)).map(views.report)
                return shown
            }, changes: withEvidence ? tenure.changes.map { change($0, in: tenure, views) } : nil)
    }

    private func change(
        _ entry: JournalEntry, in tenure: Newsroom.PastTenure, _ views: Views
    ) -> BylineClient.PastTenure.Change {
        let made: ChangeWord = entry.claim.id == tenure.first ? .claimed : .claimedAgain
        let held = entry.isCertified ? ChangeWord.certified : made
        let statement = entry.entry.payload.statement
        return BylineClient.PastTenure.Change(
            change: entry.claim.isHeld ? held : .released, claim: "\(entry.claim.id)",
            learned: views.timestamp(entry.learned),
            content: Data(statement.content), signature: Data(statement.signature))
    }

    private func wall(_ time: Timestamp) -> WallTime {
        WallTime(millisecondsSinceEpoch: time.milliseconds)
    }
}
