internal import BylineClient

/// A text that has come from elsewhere, and that no process on this machine has read.
struct UnreadText: Hashable, Sendable {
    let revision: String
    let size: Int64
    let arrived: Timestamp
}

/// A document that a process on this machine has read or saved, and so may have open.
struct FollowedFile: Sendable {
    /// The latest kept saves, with no other text between them.
    private struct Run {
        /// When the latest save that stays was kept.
        var anchor: Duration
        var lastRevision: String
        /// Whether the last save came so soon after the anchor that the next one replaces it.
        var isLastThin: Bool
    }

    var lastUse: Duration
    /// The file's stamp when it was last hashed.
    private(set) var stamp: FileStamp?
    private(set) var unread: UnreadText?
    /// The start of the last tenure for which a claim by hand was checked.
    var checkedTenure: Timestamp?
    private var revision: String?
    /// The last text that a process here has, or may have, read or written.
    private var knownRevision: String?
    /// Whether a process may have the text that the next look finds.
    private var mayBeKnown = true
    private var run: Run?

    init(at now: Duration) { lastUse = now }

    /// Records that a process here may have the file's text, whichever text that is by now.
    mutating func markKnown() {
        unread = nil
        knownRevision = revision
        mayBeKnown = true
    }

    /// Records that another text has just come, so that earlier reads were of the old one.
    mutating func markArrival() { mayBeKnown = false }

    mutating func markUnchanged() { mayBeKnown = false }

    mutating func see(_ new: FileContent, at now: ClockReading) {
        defer { mayBeKnown = false }
        stamp = new.stamp
        guard exchange(&revision, with: new.revision) != new.revision else { return }
        if run?.lastRevision != new.revision { run = nil }
        guard !mayBeKnown, let knownRevision, knownRevision != new.revision, let stamp else {
            return markKnown()
        }
        unread = UnreadText(
            revision: new.revision, size: stamp.size, arrived: Timestamp(since1970: now.wall))
    }

    /// Records this editor's save, and returns the revision of an autosave that it makes obsolete.
    mutating func save(_ new: FileContent, at now: ClockReading) -> String? {
        let earlier = run
        markKnown()
        see(new, at: now)
        lastUse = now.monotonic
        guard var earlier else {
            run = Run(anchor: now.monotonic, lastRevision: new.revision, isLastThin: false)
            return nil
        }
        guard earlier.lastRevision != new.revision else { return nil }
        let isSoon = now.monotonic - earlier.anchor < DocumentLimits.autosaves
        let obsolete = isSoon && earlier.isLastThin ? earlier.lastRevision : nil
        if !isSoon { earlier.anchor = now.monotonic }
        run = Run(anchor: earlier.anchor, lastRevision: new.revision, isLastThin: isSoon)
        return obsolete
    }
}
