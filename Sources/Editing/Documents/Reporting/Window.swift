internal import BylineClient

/// An event from a program such as LibreOffice, which does not send its text but can reload, save
/// and cancel a save.
package enum WindowEvent: Sendable {
    /// The base of the text that a window has loaded.
    package enum Source: Sendable {
        case file, unknown
        case base(Base)
    }

    /// The window is about to load the file.
    ///
    /// - Parameter isViewOnly: the editor, and not Byline, chose to open the file read-only.
    case willLoad(isViewOnly: Bool)
    case loaded(Source, isReadOnly: Bool, isModified: Bool, isViewOnly: Bool)
    /// The window has closed the file and removed its marker, without a reload.
    case detached
    case modified(Bool)
    /// The window is about to save, and waits for ``Effect/permitSave(refusal:)``.
    case willSave
    case saved(isWritten: Bool)
    /// Another document has been saved under this name.
    case savedAs
    /// The answer to ``Effect/yield(saves:)``.
    case yielded(YieldResult)
}

/// What a window has done with its unsaved changes.
package enum YieldResult: String, Decodable, Sendable {
    case saved, copied, failed
}

/// The extra state of a buffer whose program reports window events instead of text.
struct Window: Sendable {
    enum Mode: Hashable, Sendable {
        /// The file is loading, and the editor may still cancel.
        case opening(since: Duration)
        case readOnly, editable
        /// The window has closed the file. It still shows the text, but cannot save it.
        case detached
    }

    enum Saving: Hashable, Sendable {
        case idle, permitted, refused
        case asked(since: Duration)
    }

    enum Yield: Hashable, Sendable {
        case none
        case asked(saves: Bool)
        case answered(YieldResult, at: Duration)
    }

    var mode: Mode
    var saving = Saving.idle
    var yield = Yield.none
    var isViewOnly = false
    /// Whether the editor wants to edit despite another program's marker or a missing save.
    var ignoresWarnings = false
    /// The colleagues who had the document open first; nil until the daemon has answered.
    var earlierViewers: Set<String>?
    /// Since when another program's marker has been the only reason to stay read-only.
    var markedSince: Duration?
    /// When the colleague's lock began, if this window saved its changes to hand the lock to her.
    var savedForTenure: Timestamp?

    var isSaving: Bool { saving == .permitted || yield == .asked(saves: true) }
}
