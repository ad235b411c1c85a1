internal import BylineClient

/// The press of a notification's button about a lock. The notification may be hours old.
struct LockButtonPress {
    let verb: LockRequest.Verb
    let article: String
    let request: LockRequest

    /// The refusals whose advice needs buttons.
    private static let obstacles: [RefusalWord?] = [
        .cutOff, .unsaved, .heldByOther, .needsConfirmation,
    ]

    /// Sends the request, and returns what to tell the editor. Returns nil if she gets a new
    /// notification about the holder instead, with the buttons that work now.
    func perform(through client: DaemonClient) async -> String? {
        let words = Wording.editor
        let outdated = words.t("This notification is out of date. Open the file again.")
        do {
            guard try await isCurrent(client) else {
                return try await describeHolder(through: client) ? nil : outdated
            }
            let answer = try await client.perform(verb, article, request)
            var isBlocked = Self.obstacles.contains(answer.refusal)
            if answer.outcome == .pending {
                isBlocked = try await client.lock(of: article)?.state == .unverified
            }
            if isBlocked, try await describeHolder(through: client) { return nil }
            return answer.editorText ?? answer.text.asSentence
        } catch .api(_, let error) where error.error == .noSession {
            return outdated
        } catch .api(_, let error) {
            return error.editorText ?? error.message.asSentence
        } catch {
            return words.t("Byline could not do that. Try it on the board.")
        }
    }

    /// Whether the button still means what it said. *Take over anyway* must not take the article
    /// from a colleague who has arrived since, nor *Withdraw* release one that she has got since.
    private func isCurrent(_ client: DaemonClient) async throws(ClientError) -> Bool {
        if verb == .release { return try await client.status().pending.contains(article) }
        guard request.offline == true else { return true }
        let lock = try await client.lock(of: article)
        return lock?.state == .unverified && lock?.holder.member == request.from
    }

    /// Raises the alert about the colleague who keeps the editor out; false if there is none.
    private func describeHolder(through client: DaemonClient) async throws(ClientError) -> Bool {
        guard let lock = try await client.lock(of: article), !lock.holder.isSelf,
            lock.state != .pending, lock.keepsOthersOut
        else { return false }
        let text = "\(lock.holder) holds \(article)"
        var alert = FileAlert(.fileHeld, article: article, text: text, session: request.session)
        alert.describesHolder = true
        try await client.alert(alert)
        return true
    }
}
