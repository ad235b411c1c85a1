/// A hash that is equal for a buffer and for the file that holds its text.
package struct TextID: Codable, Hashable, Sendable {
    package static let empty = TextID(0)

    private let hash: UInt64

    package init(_ hash: UInt64) { self.hash = hash }
}

/// The text that a program has reported.
package struct BufferText: Sendable {
    /// The text's hash; nil if the text is unknown because a message from the program was missed.
    package var id: TextID?
    /// The text's revision, if the text and the file have the same size. It stands in for the
    /// file's revision where the file must not be opened, as on SMB.
    package var revision: String?
    /// The base that an earlier language server stored for this program. Set only when the buffer
    /// is opened.
    package var storedBase: Base?
    /// Whether the program restores its unsaved text when it starts again, as VS Code does when it
    /// reloads its window.
    package var isRestorable = false
    /// Whether an earlier language server has ended with unsaved text in this buffer. Set only when
    /// the buffer is opened.
    package var wasLeftUnsaved = false

    package init(_ id: TextID?, revision: String? = nil) {
        self.id = id
        self.revision = revision
    }
}
