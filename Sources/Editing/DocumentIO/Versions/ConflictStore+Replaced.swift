package import BylineClient
package import Documents
internal import FoundationEssentials

/// Tells colleagues of texts that were replaced unread. An action lasts only a day, so it is
/// repeated for the machines that have been off.
extension ConflictStore {
    /// Stores a message for the next ``synchronizeReplaced(through:)``.
    package func announce(_ text: ReplacedText) throws(FolderError) {
        try edit([text.article]) {
            let recent = ($0[0].replaced ?? []).filter(\.isRecent)
            $0[0].replaced = recent.suffix(FolderLimits.replacedTexts - 1) + [text]
        }
    }

    /// Sends this editor's messages that the daemon lacks.
    ///
    /// - Returns: everybody's messages; nil if the daemon is away.
    package func synchronizeReplaced(through client: DaemonClient) async -> [EmittedAction]? {
        guard let actions = try? await client.actions(ReplacedText.actionType) else { return nil }
        let sent = Set(actions.filter(\.emission.by.isSelf).compactMap(ReplacedText.init))
        for text in entries.flatMap({ $0.replaced ?? [] })
        where text.isRecent && !sent.contains(text) {
            guard (try? await client.emit(ReplacedText.actionType, text)) != nil else { return nil }
        }
        return actions
    }

    /// Records that the editor is told of a member's message, and returns whether it is new.
    package func markTold(of text: ReplacedText, by member: String) -> Bool {
        var isNew = true
        _ = try? edit([text.article]) {
            var told = $0[0].toldOfReplaced ?? [:]
            if let last = told[member], last >= text.at { return isNew = false }
            told[member] = text.at
            $0[0].toldOfReplaced = told
        }
        return isNew
    }
}

extension ReplacedText {
    /// Nil if the action is of another type, or has a text that no Byline sends.
    package init?(_ action: EmittedAction) {
        guard action.type == Self.actionType, let payload = action.content.payload,
            let text = try? APICoding.decode(Self.self, from: APICoding.encode(payload)),
            [text.article, text.revision].allSatisfy({ $0.utf8.count <= Limits.articleBytes })
        else { return nil }
        self = text
    }

    fileprivate var isRecent: Bool { .wallClock - at.since1970 < FolderLimits.resolutions }
}
