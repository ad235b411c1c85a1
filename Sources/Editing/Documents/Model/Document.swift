/// One file in a folder, as one process on this machine knows it. See Architecture.md, Documents.
///
/// ``reduce(_:at:)`` is the only way to change a document. The caller does all I/O: it performs the
/// returned effects in order and passes back their results. The document reconciles actual and
/// desired state after every observation, so a missed observation only causes a delay.
///
/// The rules are in one type for each role: ``WatcherRole``, ``Buffer`` and ``Writer``. Each of
/// them has a ``TrackedFile``, with the state and the rules that all roles share.
///
/// An observation is known if a program has reported it and the file confirms it, and otherwise
/// inferred. A message names a person as the author of a change only if that person's machine knows
/// it.
package struct Document: Sendable {
    /// How the process learns what the editor's program does.
    package enum Role: Sendable {
        /// The process infers the program's actions from marker files and timing.
        case watcher
        /// The program reports its text.
        case buffer
        /// An agent or a command reports its writes. The calling code manages the lock.
        case writer
    }

    /// When Byline may open the file to read it. On SMB, a read can break another program's save.
    package enum Access: Sendable {
        case always
        /// Only while this machine holds the lock, and its program is known not to be saving.
        case whenIdle
        case never
    }

    /// Settings that stay fixed while the file is open.
    package struct Setup: Sendable {
        package var role: Role
        package var access: Access
        /// Whether each editor has her own copy of the file, as opposed to one file on a share.
        ///
        /// Only the watcher sets this value; the other roles keep the default.
        package var isCopy = true
        /// Whether every write by a sync tool is recognized as a download or a checkout.
        package var recognizesArrivals = false
        /// How long a document counts as open after Emacs or Kate has saved it. These programs give
        /// no sign of closing a document.
        package var quietTime = Duration.seconds(120)

        package init(_ role: Role, access: Access) {
            self.role = role
            self.access = access
        }
    }

    private enum State: Sendable {
        case watcher(WatcherRole)
        case buffer(Buffer)
        /// The document has the buffer role, but the program has not opened the file yet, or has
        /// closed it.
        case noBuffer(TrackedFile)
        case writer(Writer)
    }

    package let article: String
    private var state: State

    /// - Parameter isNew: whether the file was created while somebody held the article. Its first
    ///   content then counts as a change.
    package init(_ article: String, _ setup: Setup, isNew: Bool = false) {
        self.article = article
        let file = TrackedFile(article: article, setup: setup)
        state =
            switch setup.role {
            case .watcher: .watcher(WatcherRole(file, isNew: isNew))
            case .buffer: .noBuffer(file)
            case .writer: .writer(Writer(file: file))
            }
    }

    package mutating func reduce(_ observation: Observation, at time: ClockReading) -> [Effect] {
        if case .noBuffer(let file) = state, case .buffer = observation {
            state = .buffer(Buffer(file: file))
        }
        let effects: [Effect]
        switch state {
        case .watcher(var watcher):
            effects = watcher.reduce(observation, at: time)
            state = .watcher(watcher)
        case .buffer(var buffer):
            effects = buffer.reduce(observation, at: time)
            state = buffer.isFinished ? .noBuffer(buffer.file) : .buffer(buffer)
        case .noBuffer(var file):
            file.advanceClock(to: time)
            file.apply(observation)
            effects = file.takeEffects()
            state = .noBuffer(file)
        case .writer(var writer):
            effects = writer.reduce(observation, at: time)
            state = .writer(writer)
        }
        return effects
    }

    var file: TrackedFile {
        switch state {
        case .watcher(let watcher): watcher.file
        case .buffer(let buffer): buffer.file
        case .noBuffer(let file): file
        case .writer(let writer): writer.file
        }
    }

    /// The program's buffer; nil in another role, and while the program has no text of the file.
    package var buffer: Buffer? { if case .buffer(let buffer) = state { buffer } else { nil } }
    var watcher: WatcherRole? { if case .watcher(let watcher) = state { watcher } else { nil } }
    var writer: Writer? { if case .writer(let writer) = state { writer } else { nil } }
}
