internal import Synchronization

/// A language in which Byline writes for an editor.
///
/// A message is English, with placeholders such as `{name}`. `scripts/translations` extracts it,
/// so it must be a literal, or literals joined by `+`. Without a translation it stays English.
package final class Language: Sendable {
    /// The name of its PO file, such as `de` or `pt_BR`.
    package let code: String
    /// The catalogue as pages load it.
    package let json: String
    /// Parsed at its first use, which most commands never reach.
    private let parsed = Mutex<Catalogue?>(nil)

    package init(code: String, json: String) {
        self.code = code
        self.json = json
    }

    package static let english = Language(code: "en", json: Catalogue.english)

    /// English, and then the others by their codes.
    package static let all: [Language] =
        [english]
        + EmbeddedFiles.texts.sorted { $0.key < $1.key }.map { path, json in
            Language(code: String(path.dropFirst("data/".count).prefix { $0 != "." }), json: json)
        }

    /// What the language calls itself.
    package var name: String { catalogue?.name ?? code }

    /// Translates a message, and fills in its placeholders.
    package func t(_ message: String, _ values: [String: String] = [:]) -> String {
        let translation = self === Self.english ? nil : catalogue?.text(of: message)
        return Placeholders.fill(translation ?? message, with: values.mapValues(\.isolated))
    }

    /// Translates a message in the plural form for `count`, which fills `{count}`.
    package func tn(
        _ singular: String, _ plural: String, _ count: Int, _ values: [String: String] = [:]
    ) -> String {
        var values = values.mapValues(\.isolated)
        values["count"] = "\(count)"
        let fallback = count == 1 ? singular : plural
        return Placeholders.fill(
            catalogue?.text(of: singular, for: count) ?? fallback, with: values)
    }

    /// Such as "Ada, Grace and Linus". Two or more names beyond `limit` are only counted.
    package func list(_ names: [String], naming limit: Int = .max) -> String {
        guard let last = names.last, names.count > 1 else { return names.first ?? "" }
        let first = names.dropLast().prefix(limit)
        let values = ["names": first.map(\.isolated).joined(separator: ", "), "last": last]
        let others = names.count - first.count
        if others == 1 { return t("{names} and {last}", values) }
        return tn("{names} and {count} other", "{names} and {count} others", others, values)
    }

    private var catalogue: Catalogue? {
        parsed.withLock { catalogue in
            if catalogue == nil { catalogue = Catalogue(json: json) }
            return catalogue
        }
    }
}
