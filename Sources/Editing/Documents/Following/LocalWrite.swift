/// What the kernel has reported about a document.
package enum FileEvent: Hashable, Sendable {
    case created, modified, deleted, movedAway
    /// A process has closed it after opening it for writing.
    case closed
    /// A file was renamed to its name. `from` is that file's path, if it was named like a document.
    case renamedOnto(from: String?)
    /// A sync tool has moved its download into place.
    case downloaded
}

/// The events of one document since it was last quiet, which may add up to a save.
struct LocalWrite: Sendable {
    enum Kind {
        /// Nothing has changed the text yet.
        case none
        case save
        /// The file did not exist before.
        case newFile
        /// The file was deleted and created, as git does.
        case recreation
    }

    private(set) var kind = Kind.none
    private(set) var last: Duration
    /// Whether a process has modified the file, and not closed it yet.
    private(set) var isOpen = false
    /// The text that nobody here had read when the first change came.
    private(set) var replaced: UnreadText?
    /// The file's stamp after the last event; nil until it has been looked up.
    var stamp: FileStamp?
    /// Whether it is part of a bulk change, or a lock or a marker explains it.
    var isIgnored = false
    private var removal: FileEvent?

    init(at now: Duration) { last = now }

    mutating func add(_ event: FileEvent, over unread: UnreadText?, at now: Duration) {
        last = now
        stamp = nil
        if kind == .none { replaced = unread }
        switch event {
        case .deleted, .movedAway: removal = event
        // Neovim moves the document aside, and writes a new one.
        case .created where removal == .movedAway: kind = .save
        case .created: kind = removal == .deleted ? .recreation : .newFile
        case .modified:
            isOpen = true
            if kind == .none { kind = .save }
        case .closed: isOpen = false
        case .renamedOnto:
            isOpen = false
            kind = .save
        case .downloaded: break
        }
    }
}
