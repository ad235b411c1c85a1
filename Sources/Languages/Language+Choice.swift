internal import Synchronization

/// Chooses among the languages that Byline has.
extension Language {
    private static let ofProcess = Mutex(english)

    /// Replaces ``current`` during one request, in a process that serves several editors.
    @TaskLocal package static var ofRequest: Language?

    /// The language of the editor whom this process serves. A command leaves it English.
    package static var current: Language {
        get { ofRequest ?? ofProcess.withLock { $0 } }
        set { ofProcess.withLock { $0 = newValue } }
    }

    package static func named(_ code: String?) -> Language? { all.first { $0.code == code } }

    /// The language that the locale's variables ask for, in gettext's order of precedence.
    package static func ofLocale(_ environment: [String: String]) -> Language {
        let locales = ["LC_ALL", "LC_MESSAGES", "LANG"].compactMap { environment[$0] }
        let locale = locales.first { !$0.isEmpty } ?? "C"
        guard locale != "C", locale != "POSIX" else { return english }
        return firstKnown(of: (environment["LANGUAGE"] ?? "").split(separator: ":") + [locale[...]])
    }

    /// The best match for an `Accept-Language` header (RFC 9110, section 12.5.4).
    package static func accepted(by header: String) -> Language {
        let ranges = header.filter { $0 != " " }.split(separator: ",").map { range in
            let weight = range.drop { $0 != "=" }.dropFirst()
            return (tag: range.prefix { $0 != ";" }, weight: Double(weight) ?? 1)
        }
        return firstKnown(
            of: ranges.filter { $0.weight > 0 }.sorted { $0.weight > $1.weight }.map(\.tag))
    }

    /// - Parameter tags: such as `pt-BR` or `pt_BR.UTF-8`, which both fall back to `pt`.
    private static func firstKnown(of tags: [Substring]) -> Language {
        for tag in tags {
            let parts = tag.prefix { !".@".contains($0) }.split { "-_".contains($0) }
            guard let base = parts.first?.lowercased(), let region = parts.last else { continue }
            if let found = named("\(base)_\(region.uppercased())") ?? named(base) { return found }
        }
        return english
    }
}
