internal import BylineClient
internal import DocumentIO
internal import Documents

/// Performs the code actions.
extension LSPServer {
    /// Performs an action, and shows its result.
    func perform(_ action: LockAction, on uri: String, member: String?) async {
        guard let file = documents[uri] else { return }
        defer { wake() }
        do {
            guard let answer = try await request(action, for: file, member: member) else { return }
            guard !file.showsBars else {
                // Its state shows a success, and a holder who cannot be reached.
                if answer.outcome == .refused, file.document.claim.unreachableClaim == nil {
                    show(answer.editorText ?? answer.text, as: .warning)
                }
                return
            }
            let text = [
                answer.text, answer.warning, action == .take ? answer.lock?.handover?.text : nil,
                action == .take && answer.refusal == .cutOff ? "to do so, choose it again" : nil,
            ]
            show(
                text.compactMap(\.self).joined(separator: "; "),
                as: answer.outcome == .refused ? .warning : .information)
        } catch {
            show(
                file.showsBars
                    ? view(of: file).words.t("That did not work. Try again.") : error.description,
                as: .error)
        }
    }

    private func request(
        _ action: LockAction, for file: OpenFile, member: String?
    ) async throws(ClientError) -> LockAnswer? {
        let article = file.document.article
        let runner = file.runner
        var request = LockRequest()
        if [.ask, .wait, .take].contains(action) {
            runner.observe(.chose(.session))
            await runner.link?.waitUntilOpen(for: LanguageServerLimits.daemonResponse)
            runner.receiveEvents()
            request.session = runner.link?.id
        }
        switch action {
        case .take:
            // The action's title named the holder, so choosing it is the confirmation.
            request.confirmed = true
            request.from = member
            request.context = file.document.reporterContext
            let claim = mirror.view.lock(of: article)?.claim
            request.offline = file.document.claim.mayTakeOffline(claim)
            let answer = try await client.perform(.take, article, request)
            runner.observe(.chose(.takeOver(answer, of: claim)))
            return answer
        case .wait, .ask:
            // Joining the line first makes the lock end with the document.
            let answer = try await client.perform(.wait, article, request)
            runner.observe(.chose(.answer(answer)))
            guard answer.outcome == .waiting else { return answer }
            return action == .ask ? try await client.perform(.ask, article, request) : answer
        case .edit:
            runner.observe(.chose(.edit))
            return nil
        case .start:
            if await !startDaemon() {
                show(
                    view(of: file).words.t(
                        "Starting failed. Ask whoever looks after this machine."), as: .error)
            }
            return nil
        case .unwait:
            runner.observe(.chose(.leaveLine))
            return try await client.perform(.unwait, article)
        case .release:
            runner.observe(.chose(.release))
            return try await client.perform(.release, article)
        case .give, .decline, .later:
            request.to = member
            request.answer = action == .give ? .give : action == .later ? .later : .decline
            if action == .later { request.seconds = Double(DocumentLimits.laterMinutes * 60) }
            return try await client.perform(.answer, article, request)
        }
    }
}
