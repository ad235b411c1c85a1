internal import BylineClient

/// The real names of the files whose paths cannot be article ids.
struct FileNames: Sendable {
    private var fullNames: [String: String] = [:]

    init(in folders: [FolderReport] = []) {
        for file in folders.flatMap(\.files) { fullNames[file.article] = file.fullName }
    }

    /// The watcher reports only recent files. An older one is shown as its id without the hash.
    func name(of article: String) -> String {
        if let name = fullNames[article] {
            return String(name.unicodeScalars.filter { !$0.properties.isBidiControl })
                .withoutControls
        }
        guard article.contains("/"), let mark = article.lastIndex(of: "~"),
            String(article[mark...].dropFirst()).isFileRevision
        else { return article }
        return String(article[..<mark])
    }

    /// Puts the name into a message, which has the id with or without its folder.
    func replacing(_ article: String, in message: String) -> String {
        let name = name(of: article)
        guard name != article, article.contains("/") else { return message }
        return message.replacing(Self.path(in: article), with: Self.path(in: name))
    }

    private static func path(in name: String) -> Substring { name.drop { $0 != "/" }.dropFirst() }
}
