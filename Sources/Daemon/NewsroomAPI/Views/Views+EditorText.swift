internal import BylineClient
internal import Newsroom
internal import Replication

/// Adds the editor's wording to events and warnings, for notifications and the board.
extension Views {
    func wording(about article: String?) -> Wording {
        let members = state.roster.orderedIDs
        return Wording(
            about: article ?? "",
            members: members.map {
                (people.editor($0) ?? "", people.names(of: $0)?.device.description ?? "")
            },
            folders: Set(members.flatMap(state.locking.folders).map(\.description)),
            now: timestamp(state.now.wall))
    }

    func addingEditorText(to event: Event) -> Event {
        guard event.isPersonal else { return event }
        var event = event
        let words = wording(about: event.article)
        var addition: String?
        if let other = event.by, let article = event.article.flatMap({ try? ArticleID($0) }) {
            if event.name == .lost { addition = absence(of: other, holding: article, in: words) }
            if event.name == .overlapped, isLinkedMachine(other) {
                event.editorText = words.overlap(onOwnDevice: other.device)
                return event
            }
        }
        event.editorText = words.join([words.text(of: event) ?? event.text.asSentence, addition])
        return event
    }

    func withEditorText(_ warning: DaemonWarning) -> DaemonWarning {
        let member = warning.member.flatMap(Bytes32.init(hex:)).map { holder(MemberID($0)) }
        var warning = warning
        warning.editorText = wording(about: nil).text(of: warning.code, about: member)
        return warning
    }

    /// Returns the event that tells an admin of a new member.
    func arrival(of id: MemberID) -> Event {
        let event = Event(.joined, "\(holder(id)) has joined the newsroom") {
            $0.member = holder(id)
        }
        return addingEditorText(to: event)
    }
}
