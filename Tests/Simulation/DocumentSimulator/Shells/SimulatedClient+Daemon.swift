internal import BylineClient
internal import Documents
internal import Newsroom
internal import NewsroomAPI
internal import Replication
internal import Simulator

/// Turns the model's requests into the commands that the local API would make of them.
extension SimulatedClient {
    func send(_ effect: Documents.Effect, then reply: @escaping (Documents.Observation?) -> Void) {
        guard let article = try? ArticleID(name) else { return }
        switch effect {
        case .send(let request): return answer(request, about: article, then: reply)
        case .broadcast(let message):
            office.record.messages.append(message)
            let payload = Array("\(office.record.messages.count - 1)".utf8)
            if let type = Self.text(ChangeMessage.actionType) { machine.send(.emit(type, payload)) }
        case .moveClaim(let lock, let new):
            var details = ClaimDetails()
            details.reserves = lock.isReserved
            details.isUntilOpened = lock.isUnopened
            if let new = try? ArticleID(new) { machine.send(.claim(new, details, offline: false)) }
            machine.send(.release(article))
        case .leaseLock(let context): return lease(article, context: context, then: reply)
        case .endLease: machine.send(.endSession(Self.leaseSession))
        default: machine.send(.report(session, ActivityReport(isActive: true, viewing: [])))
        }
        reply(nil)
    }

    private static let leaseSession = SessionID(high: 3, low: 0)

    private func lease(
        _ article: ArticleID, context: JSONValue,
        then reply: @escaping (Documents.Observation?) -> Void
    ) {
        var details = ClaimDetails(session: Self.leaseSession)
        details.context = try? Array(APICoding.encode(context))
        details.lease = .seconds(DocumentLimits.reloadLease.components.seconds)
        machine.send(.openSession(Self.leaseSession))
        machine.send(.claim(article, details, offline: false))
        machine.send(.reportChanges(article, report(.unsaved, in: Self.leaseSession))) {
            [self] _, _ in
            office.newsroom.disconnect(Self.leaseSession, on: machine.index)
            reply(nil)
        }
    }

    private func answer(
        _ request: Request, about article: ArticleID,
        then reply: @escaping (Documents.Observation?) -> Void
    ) {
        func send(_ command: Command) {
            machine.send(command) { [self] in
                office.log(
                    machine.index,
                    "\(document.setup.role) \(name) \(request.summary): \($1?.text ?? "-")")
                reply(.answered($1))
            }
        }
        switch request {
        case .lookUp:
            var records = machine.state.map(ProgramView.init).map {
                Records(
                    lock: $0.lock(of: article), revisions: office.revisions(of: article, in: $0),
                    arrived: machine.arrivals[name])
            }
            if isCheckedOut, records?.arrived != records?.revisions.last?.revision {
                records?.checkout = machine.directory.files[name]?.metadata
            }
            if let last = records?.revisions.last, last.by.isSelf, isCheckedOut,
                office.record.discarded.contains(Texts.text(of: last.revision) ?? 0)
            {
                records?.revert = machine.directory.files[name]?.metadata
            }
            records?.merges = machine.conflict.merges
            reply(.lookedUp(records))
        case .check(let claim, _):
            guard
                case .current = machine.state?.locking.claims.check(
                    article, ProgramView.claimID(claim))
            else {
                return reply(.checked(.unverified))
            }
            reply(.checked(.current))
        case .claim(let context, let isExplicit, let isOpen):
            var details = ClaimDetails(session: session)
            details.isExplicit = isExplicit
            details.isUntilOpened = !isOpen
            details.context = context.flatMap { try? Array(APICoding.encode($0)) }
            send(.claim(article, details, offline: false))
        case .save(let save, let remaining):
            office.checkReport(of: save, by: self)
            let changes = report(remaining ?? .saved, in: save.claim == nil ? session : nil)
            let claim = save.claim.flatMap { ProgramView.claimID($0) }
            send(
                .saved(
                    article,
                    SaveReport(
                        revision: Self.text(save.revision), base: Self.text(save.base),
                        claim: claim, changes: changes)))
        case .changes(let changes, let cannotSave):
            var report = report(changes, in: session)
            report.cannotSave = cannotSave
            send(.reportChanges(article, report))
        case .endSession where office.bug == .noGhostLock:
            machine.send(.openSession(session))
            reply(.answered(nil))
        case .endSession:
            machine.send(.endSession(session)) { _, _ in reply(.answered(nil)) }
            closeConnection()
        }
    }

    private func report(_ state: ChangeState, in session: SessionID?) -> ChangeReport {
        ChangeReport(Changes.State(rawValue: state.rawValue) ?? .unsaved, session: session)
    }

    static func text(_ string: String?) -> Text? { string.flatMap { try? Text($0, limit: 64) } }
}

extension Request {
    fileprivate var summary: String {
        switch self {
        case .save(let save, _):
            "saves \(Texts.text(of: save.revision) ?? -1) from \(Texts.text(of: save.base) ?? -1)"
        case .changes(let changes, _): "is \(changes.rawValue)"
        default: "claims"
        }
    }
}
