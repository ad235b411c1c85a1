internal import BylineClient
internal import Documents

/// Performs the effects that need the daemon.
extension DocumentRunner {
    private var article: String { document.article }
    private var client: DaemonClient { services.client }

    nonisolated(nonsending) func send(_ effect: Effect) async -> Observation? {
        switch effect {
        case .send(let request): return await answer(to: request)
        case .alert(let alert):
            let session = if case .held = alert { link?.id } else { String?.none }
            var shown = FileAlert(
                alert, about: article, services.wording(article), session: session)
            services.log(shown.text)
            shown.holdersWrite = document.holdersWrite
            if alert.event == .fileChanged, services.conflicts.conflict(of: article)?.isOpen == true
            {
                shown.conflict = true
            }
            try? await client.alert(shown)
        case .broadcast(let message): _ = try? await client.emit(ChangeMessage.actionType, message)
        case .reportActivity:
            if let link { try? await client.report(ActivityRequest(state: .active), in: link.id) }
        case .moveClaim(let lock, let new): await move(lock, to: new)
        case .leaseLock(let context): await leaseLock(context: context)
        case .endLease: _ = try? await client.endSession(leaseSession)
        default: break
        }
        return nil
    }

    /// Claims a renamed file's new name with the same lifetime, and releases the old one.
    private nonisolated(nonsending) func move(_ lock: Lock, to new: String) async {
        var request = LockRequest(
            desk: lock.desk, title: lock.title, note: lock.note, agent: lock.holder.agent,
            reserve: lock.isReserved, untilOpened: lock.isUnopened)
        var answer = try? await client.perform(.claim, new, request)
        if answer == nil, exchange(&request.reserve, with: false) {
            // On a full disk, a reservation takes effect although it is answered with an error.
            answer = try? await client.perform(.claim, new, request)
        }
        guard let answer, answer.outcome != .refused else { return }
        _ = try? await client.perform(.release, article)
    }

    private nonisolated(nonsending) func answer(to request: Request) async -> Observation {
        do {
            return try await perform(request)
        } catch {
            lastFailure = error
            switch (request, error) {
            case (.lookUp, _): return .lookedUp(nil)
            case (.check, _): return .checked(.unverified)
            case (.claim, .api(_, let error)) where error.error != .noSession:
                return .answered(LockAnswer(.refused, error.message, lock: nil))
            default: return .answered(nil)
            }
        }
    }

    private nonisolated(nonsending) func perform(_ request: Request) async throws(ClientError)
        -> Observation
    {
        let session = link?.id ?? sessionID
        switch request {
        case .lookUp:
            let revisions = try await client.revisions(of: article)
            let lock = try await client.lock(of: article)
            var records = Records(
                lock: lock, revisions: revisions, arrived: services.notes.arrival(of: article))
            if let last = revisions.last, !last.by.isSelf, records.arrived != last.revision {
                records.checkout = checkout(since: last.at)
            }
            if let last = revisions.last, last.by.isSelf, lock == nil,
                last.revision != document.revision
            {
                records.revert = revert(of: last)
            }
            records.merges = services.conflicts.conflict(of: article)?.merges ?? []
            return .lookedUp(records)
        case .check(let claim, let revision):
            let body = CheckRequest(claim: claim, revision: revision)
            return .checked(try await client.check(article, body).outcome)
        case .claim(let context, let isExplicit, let isOpen):
            let body = LockRequest(
                session: session, confirmed: isExplicit, context: context, untilOpened: !isOpen)
            let answer = try await client.perform(.claim, article, body)
            if answer.outcome == .held { services.log("holding \(article)") }
            return .answered(answer)
        case .save(let save, let remaining):
            let body = SavedRequest(
                revision: save.revision, base: save.base, claim: save.claim, changes: remaining,
                session: save.claim == nil ? session : nil)
            let answer = try await client.saved(article, body)
            if answer.outcome == .saved {
                services.log(
                    "saved \(article)" + (save.revision.map { " as revision \($0)" } ?? ""))
            }
            return .answered(answer)
        case .changes(let changes, let cannotSave):
            let body = ChangesRequest(changes: changes, session: session, cannotSave: cannotSave)
            return .answered(try await client.reportChanges(article, body))
        case .endSession:
            guard let link = takeLink() else { return .answered(nil) }
            // If the daemon is away, it ends the session by itself.
            if try await !client.endSession(link.id).isEmpty { services.log("closed \(article)") }
            return .answered(nil)
        }
    }
}
