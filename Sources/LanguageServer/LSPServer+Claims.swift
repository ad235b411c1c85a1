internal import BylineClient
internal import Folders
internal import JSONRPC

/// The session that shows which articles the editor has open, and what it has last reported.
struct ViewingState {
    var link: SessionLink?
    var sent: (articles: Set<String>, connection: Int, at: ContinuousClock.Instant)?
}

/// Brings the daemon and the diagnostics in line with the open documents.
extension LSPServer {
    func pass() async {
        for (uri, document) in documents {
            if document.closed == nil { document.text.poll() }
            if newsroom.isLive { await update(document) }
            guard let closed = document.closed else {
                publish(view(of: document).diagnostics, for: document, at: uri)
                continue
            }
            guard closed.duration(to: .now) >= LanguageServerLimits.reopening else { continue }
            documents[uri] = nil
            publish([], for: document, at: uri)
            await end(document, hasDiscardedChanges: true)
        }
        if newsroom.isAway, !documents.isEmpty, !exchange(&newsroom.hasReportedAbsence, with: true)
        {
            show(
                "the daemon is not running, so your documents are not protected; run `byline "
                    + "daemon start`", as: .warning)
        }
        await reportViewing()
    }

    func view(of document: Document) -> LockView {
        LockView(
            document: document, lock: newsroom.snapshot.lock(of: document.article),
            isDaemonAway: newsroom.isAway, messages: newsroom.messages[document.article] ?? [:])
    }

    private func publish(_ diagnostics: [Diagnostic], for document: Document, at uri: String) {
        guard exchange(&document.published, with: diagnostics) != diagnostics else { return }
        connection.notify(
            "textDocument/publishDiagnostics",
            PublishedDiagnostics(uri: uri, diagnostics: diagnostics))
    }

    private func update(_ document: Document) async {
        let lock = newsroom.snapshot.lock(of: document.article)
        if let lock, lock.isEditorsOwn {
            document.isPending = false
            // She has got it back by other means, such as `byline undo`.
            if lock.since != document.tenure, document.loss.take() != nil {
                document.isRequested = true
            }
        }
        if let lock, !lock.isEditorsOwn, lock.keepsOthersOut {
            if exchange(&document.hasLapsed, with: false) {
                lose(document, because: "it ended while the daemon was not running")
            }
            if !document.isHeld, document.unreportedSave.take() != nil {
                show(
                    "you saved \(document.article) although it is held by \(lock.holder); tell "
                        + "them, so that you can merge your texts", as: .error)
                document.isRequested = false
            }
        } else if document.isHeld
            ? document.isExplicit && lock?.state == .unverified
            : document.isRequested || document.isWaiting && lock?.isEditorsOwn == true
        {
            await claim(document)
        }
        if document.isHeld { await report(document) }
        if document.revisions == nil {
            // An event that arrives meanwhile clears this again.
            document.revisions = RevisionList(last: nil, known: [])
            let revisions = try? await client.revisions(of: document.article)
            if document.revisions != nil { document.revisions = revisions }
        }
        if let revisions = document.revisions {
            document.missingSave = document.text.disk?.missingSave(in: revisions)
        }
    }

    private func claim(_ document: Document) async {
        let link = link(of: document)
        guard link.connection != nil, document.nextAttempt <= .now else { return }
        let request = LockRequest {
            ($0.session, $0.confirmed) = (link.id, exchange(&document.isExplicit, with: false))
        }
        do {
            let answer = try await client.perform(.claim, document.article, request)
            let lastTenure = document.tenure
            guard !note(answer, for: document) else {
                if let handover = answer.lock?.handover, handover.note != nil,
                    document.tenure != lastTenure
                {
                    show("\(document.article): \(handover.text)", as: .information)
                }
                return
            }
            document.problem = answer.text
        } catch {
            if case .api(_, let error) = error { document.problem = error.message }
        }
        document.nextAttempt = .now + LanguageServerLimits.poll
    }

    /// Applies a response, and returns whether the document's session now has the claim.
    @discardableResult
    func note(_ answer: LockAnswer, for document: Document) -> Bool {
        let isOwn = answer.outcome == .pending && answer.lock?.holder.isSelf != false
        guard answer.outcome == .held || isOwn else { return false }
        (document.isHeld, document.isWaiting, document.hasLapsed) = (true, false, false)
        (document.loss, document.problem, document.isPending) = (nil, nil, isOwn)
        document.tenure = answer.lock?.since
        return true
    }

    /// Reports a save, a change of the unsaved flag, or that a yield cannot be met.
    private func report(_ document: Document) async {
        let changes: ChangeState = document.text.isDirty ? .unsaved : .unchanged
        var request = LockRequest { $0.session = document.link?.id }
        let answer: LockAnswer?
        if let save = document.unreportedSave {
            (request.revision, request.base) = save
            request.changes = document.text.isDirty ? .unsaved : nil
            answer = try? await client.saved(document.article, request)
            // A pending claim cannot record a save yet.
            guard answer?.outcome == .saved else { return }
            if document.unreportedSave?.revision == save.revision { document.unreportedSave = nil }
        } else if document.reported != changes || document.owesYieldAnswer {
            request.changes = changes
            request.cannotSave = exchange(&document.owesYieldAnswer, with: false)
            answer = try? await client.reportChanges(document.article, request)
        } else {
            return
        }
        guard let answer else { return }
        document.reported = changes
        // The session has lost the lock, and its event is on the way or was missed.
        if !answer.outcome.isSuccess, document.isHeld {
            (document.isHeld, document.reported) = (false, nil)
        }
    }

    private func reportViewing() async {
        let open = documents.values.filter { $0.closed == nil }.sorted { $0.lastUsed > $1.lastUsed }
        guard let lastUsed = open.first?.lastUsed else {
            // A session that is closed views nothing.
            if documents.isEmpty { viewing = ViewingState() }
            return
        }
        let link =
            viewing.link
            ?? SessionLink(SessionRequest(session: SessionLink.randomID), client: client) {
                [wake] _ in wake()
            }
        viewing.link = link
        guard let connection = link.connection else { return }
        let articles = Set(open.prefix(LanguageServerLimits.viewed).map(\.article))
        if let sent = viewing.sent, sent.articles == articles, sent.connection == connection,
            sent.at.duration(to: lastUsed) < LanguageServerLimits.activity
        {
            return
        }
        let isActive = lastUsed.duration(to: .now) < LanguageServerLimits.activeFor
        let request = ActivityRequest(state: isActive ? .active : .idle, viewing: articles.sorted())
        guard (try? await client.report(request, in: link.id)) != nil else { return }
        viewing.sent = (articles, connection, .now)
    }

    /// Ends a document's session. The lock stays if another program has the article open.
    private func end(_ document: Document, hasDiscardedChanges: Bool) async {
        // The editor may have saved and quit before the claim was made or acknowledged.
        let deadline = ContinuousClock.now + LanguageServerLimits.daemonResponse
        while document.unreportedSave != nil, .now < deadline, await client.isListening() {
            (document.isRequested, document.nextAttempt) = (true, .now)
            await update(document)
            guard document.unreportedSave != nil,
                (try? await Task.sleep(for: .milliseconds(20))) != nil
            else { break }
        }
        guard let link = document.link else { return }
        if document.isHeld { await report(document) }
        if document.isHeld, hasDiscardedChanges, document.text.isDirty {
            let request = LockRequest { ($0.session, $0.changes) = (link.id, .unchanged) }
            _ = try? await client.reportChanges(document.article, request)
        }
        // If the daemon is away, it ends the session by itself.
        _ = try? await client.endSession(link.id)
    }

    /// Ends all sessions, even if the calling task is cancelled.
    func finish(hasDiscardedChanges: Bool) async {
        let work = Task {
            for document in exchange(&documents, with: [:]).values {
                await end(
                    document, hasDiscardedChanges: hasDiscardedChanges || document.closed != nil)
            }
        }
        let deadline = Task {
            try await Task.sleep(for: LanguageServerLimits.daemonResponse)
            work.cancel()
        }
        await work.value
        deadline.cancel()
    }
}
