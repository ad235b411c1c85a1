internal import BylineClient

extension RevisionList {
    /// The colleague's save that a copy lacks; nil if the copy is current, or was changed outside
    /// Byline after that save.
    ///
    /// - Parameters:
    ///   - revision: the copy's revision.
    ///   - modified: when its bytes were written, on whichever machine.
    ///   - changed: when it last changed on this machine.
    func missingSave(
        from revision: String, modified: Duration, changed: Duration, now: Duration = .wallClock
    ) -> Revision? {
        guard let last, last.revision != revision, !last.by.isSelf, last.isOfFile,
            now - last.at.since1970 < FolderLimits.staleness
        else { return nil }
        // The save is recorded a moment after the file was written.
        let saved = last.at.since1970 - FolderLimits.settle
        guard changed >= saved else { return last }
        guard known.contains(revision) else { return nil }
        // Sync tools keep the time of an earlier save that arrives late. Git does not.
        return modified < saved || now - changed < FolderLimits.lateSync ? last : nil
    }
}

extension Revision {
    /// Whether it is named like a file's hash. A name from a CMS cannot be compared with a file.
    var isOfFile: Bool {
        revision.utf8.count == FolderLimits.revisionDigits && revision.allSatisfy(\.isHexDigit)
    }
}
