internal import BylineClient
internal import Foundation

/// What an editor is shown of an event.
struct DesktopNotification: Hashable, Sendable {
    /// One line, plain text.
    let summary: String
    /// The rest, plain text.
    let body: String
    var buttons: [NotificationButton] = []

    init(_ text: String, about article: String?) {
        summary = Self.cut(article ?? "Byline")
        body = Self.cut(text.asSentence)
    }

    /// What is shown of an event; nil for one that needs nobody's attention.
    init?(_ event: Event) {
        // Where an article goes on is of its editor's own doing.
        guard event.isPersonal, event.name != .moved else { return nil }
        self.init(event.text, about: event.article)
        buttons = NotificationButton.all(for: event)
    }

    /// A text that is not too long, without its last characters where it is.
    static func cut(_ text: String) -> String {
        guard text.utf8.count > NotificationLimits.textBytes else { return text }
        var bytes = 0
        let kept = text.prefix { character in
            bytes += character.utf8.count
            return bytes < NotificationLimits.textBytes
        }
        return kept + "…"
    }

    /// The body for a server that interprets markup (Desktop Notifications Specification 1.2).
    var escapedBody: String {
        // Code point by code point: an accent may follow.
        [("&", "&amp;"), ("<", "&lt;"), (">", "&gt;")].reduce(body) {
            $0.replacingOccurrences(of: $1.0, with: $1.1, options: .literal)
        }
    }
}
