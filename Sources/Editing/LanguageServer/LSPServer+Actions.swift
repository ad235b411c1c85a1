internal import BylineClient
internal import DocumentIO
internal import Documents

/// Performs the code actions.
extension LSPServer {
    /// Performs an action, and shows its result.
    func perform(_ action: LockAction, on uri: String, _ command: ActionCommand) async {
        guard let file = documents[uri] else { return }
        defer { wake() }
        let words = view(of: file).words
        do {
            guard let answer = try await request(action, for: file, command) else { return }
            // The second take-over of an unreachable holder's claim succeeds.
            let mayRepeat = action == .take && answer.refusal == .cutOff
            guard !file.showsBars else {
                // Its state shows a success.
                guard answer.outcome == .refused else { return }
                let hasButton = view(of: file).holderState?.offers.contains(.takeAnyway) == true
                let advice = mayRepeat && !hasButton ? words.t("To do so, choose it again.") : nil
                return show(words.join([answer.editorText ?? answer.text, advice]), as: .warning)
            }
            let text = [
                answer.text, answer.warning, action == .take ? answer.lock?.handover?.text : nil,
                mayRepeat ? "to do so, choose it again" : nil,
            ]
            show(
                text.compactMap(\.self).joined(separator: "; "),
                as: answer.outcome == .refused ? .warning : .information)
        } catch {
            guard file.showsBars else { return show(error.description, as: .error) }
            let cause =
                if case .api(_, let error) = error { error.editorText } else { String?.none }
            show(cause ?? words.t("That did not work. Try again."), as: .error)
        }
    }

    private func request(
        _ action: LockAction, for file: OpenFile, _ command: ActionCommand
    ) async throws(ClientError) -> LockAnswer? {
        let article = file.document.article
        let runner = file.runner
        var session: String?
        if [.ask, .wait, .take].contains(action) {
            runner.observe(.chose(.session))
            await runner.link?.waitUntilOpen(for: LanguageServerLimits.daemonResponse)
            runner.receiveEvents()
            session = runner.link?.id
        }
        switch action {
        case .take:
            let lock = try await client.lock(of: article)
            let isAsWarned = lock?.state == .unverified && lock?.holder.member == command.member
            guard isAsWarned || !command.isAnyway else {
                show(view(of: file).words.t("That choice is out of date."), as: .information)
                return nil
            }
            // The action's title named the holder, so choosing it is the confirmation.
            let claim = lock?.claim
            let request = TakeRequest(
                confirmed: true, from: command.member, session: session,
                offline: command.isAnyway || file.document.claim.mayTakeOffline(claim),
                context: file.document.reporterContext)
            let answer = try await client.perform(.take, article, request)
            runner.observe(.chose(.takeOver(answer, of: claim)))
            return answer
        case .wait, .ask:
            // Joining the line first makes the lock end with the document.
            let answer = try await client.perform(.wait, article, WaitRequest(session: session))
            runner.observe(.chose(.answer(answer)))
            guard answer.outcome == .waiting, action == .ask else { return answer }
            return try await client.perform(.ask, article, AskRequest(session: session))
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
            var request = AnswerRequest(
                answer: action == .give ? .give : action == .later ? .later : .decline,
                to: command.member)
            if action == .later { request.seconds = Double(DocumentLimits.laterMinutes * 60) }
            return try await client.perform(.answer, article, request)
        }
    }
}
