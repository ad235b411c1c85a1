internal import BylineClient
internal import Folders

/// Performs the code actions.
extension LSPServer {
    /// Performs an action, and shows its result.
    func perform(_ action: LockAction, on uri: String, member: String?) async {
        guard let document = documents[uri] else { return }
        defer { wake() }
        do {
            let answer = try await request(action, for: document, member: member)
            let text = [
                answer.text, answer.warning, action == .take ? answer.lock?.handover?.text : nil,
                action == .take && answer.refusal == .cutOff ? "to do so, choose it again" : nil,
            ]
            show(
                text.compactMap(\.self).joined(separator: "; "),
                as: answer.outcome == .refused ? .warning : .information)
        } catch {
            show(error.description, as: .error)
        }
    }

    private func request(
        _ action: LockAction, for document: Document, member: String?
    ) async throws(ClientError) -> LockAnswer {
        let article = document.article
        var request = LockRequest()
        if [.ask, .wait, .take].contains(action) {
            let link = link(of: document)
            await link.waitUntilOpen(for: LanguageServerLimits.daemonResponse)
            request.session = link.id
        }
        switch action {
        case .take:
            // The action's title named the holder, so choosing it is the confirmation.
            (request.confirmed, request.from) = (true, member)
            let claim = newsroom.snapshot.lock(of: article)?.claim
            request.offline = claim != nil && claim == document.unreachableClaim
            let answer = try await client.perform(.take, article, request)
            document.unreachableClaim = answer.refusal == .cutOff ? claim : nil
            note(answer, for: document)
            return answer
        case .wait, .ask:
            // Joining the line first makes the lock end with the document.
            let answer = try await client.perform(.wait, article, request)
            guard !note(answer, for: document), answer.outcome == .waiting else { return answer }
            document.isWaiting = true
            return action == .ask ? try await client.perform(.ask, article, request) : answer
        case .unwait:
            document.isWaiting = false
            return try await client.perform(.unwait, article)
        case .release:
            document.isRequested = false
            return try await client.perform(.release, article)
        case .give, .decline, .later:
            request.to = member
            request.answer = action == .give ? .give : action == .later ? .later : .decline
            if action == .later { request.seconds = Double(LanguageServerLimits.laterMinutes * 60) }
            return try await client.perform(.answer, article, request)
        }
    }
}
