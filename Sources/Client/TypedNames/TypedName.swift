package import BylineClient
internal import FoundationEssentials
internal import Glibc
package import Vocabulary

/// Checks the names that a person types, at the terminal or on the set-up page.
package enum TypedName {
    /// The full name of this user's account, or else the login name.
    package static var account: String {
        guard let entry = getpwuid(geteuid())?.pointee else { return "Editor" }
        let full = entry.pw_gecos.map { String(cString: $0).prefix { $0 != "," } } ?? ""
        return full.isEmpty ? String(cString: entry.pw_name) : String(full)
    }

    /// - Parameter device: nil for the host name.
    package static func names(editor: String, device: String? = nil, isAgent: Bool = false)
        throws(Obstacle) -> Names
    {
        let host = ProcessInfo.processInfo.hostName.prefix { $0 != "." }
        return Names(
            editor: try checked(editor, "the editor's name"),
            device: try checked(device ?? String(host), "the device's name"), isAgent: isAgent)
    }

    /// Cleans and validates a name.
    package static func checked(_ typed: String, _ what: String) throws(Obstacle) -> Text {
        let name = try Text(
            typed: typed.cleanedAsName, what, limit: VocabularyLimits.nameBytes)
        guard !ConfusableSkeleton(name).isBlank else {
            throw Obstacle("\(what) has no visible characters; choose another")
        }
        return name
    }
}

extension Text {
    /// Creates text from user input in normal form C, so that both encodings of "é" are equal.
    package init(typed: String, _ what: String, limit: Int) throws(Obstacle) {
        do {
            try self.init(typed.normalFormC, limit: limit)
        } catch {
            throw Obstacle("\(what) \(error)")
        }
    }
}
