/// What a page asks of `byline page`, which reads files and starts programs for it.
package struct PageRequest: Codable, Sendable {
    package enum Action: String, Sendable {
        case documents, open, versions, diff, restore, proposal, merge, compare, resolve
        case doctor, suggestions, browse, addFolder, removeFolder
        case names, start, install, setup, setAside
    }

    /// The exit status for a file that no page may reach: `EX_NOPERM` of sysexits.h.
    package static let forbiddenStatus: Int32 = 77

    package var article: String?
    /// The revision of a kept version, or that which the file must still have for a merge.
    package var revision: String?
    /// A text of the article's conflict.
    package var text: String?
    /// A directory.
    package var path: String?
    /// The name of a folder, or of the editor.
    package var name: String?
    package var mode: FolderMode?
    package var writeIgnores: Bool?

    package init(name: String? = nil) { self.name = name }
}
