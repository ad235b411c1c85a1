package import BylineClient

/// Where a text of a conflict is on this machine.
package enum TextPlace: String, Codable, Sendable {
    case file, conflictFile, version
    /// The text exists only on a colleague's machine.
    case colleague
}

/// Why the result of a merge or a comparison must not replace the article.
package enum ReplacementRefusal: Error, Hashable, Sendable {
    /// The editor's own program may have unsaved changes.
    case unsavedWindow
    case openOutside(FolderReport.OpenOutside)
    /// A colleague's save is still on its way, and would be overwritten.
    case lacks(Revision)
    /// The file no longer contains the text from which the result was made.
    case fileChanged
}

/// Why the common base is unavailable, so that no merge can be tried.
package enum MissingBase: Error, Sendable { case unknown, notKept }

/// The conditions under which a merge may replace the article. In these functions, `kept` contains
/// the revisions of the versions that this machine has stored.
extension ConflictView {
    package func place(of text: ConflictText, kept: Set<String>) -> TextPlace {
        if text.file != nil { return .conflictFile }
        if text.revision == current.revision { return .file }
        return kept.contains(text.key) ? .version : .colleague
    }

    /// The rival to resolve next, preferring a text that is available on this machine.
    package func nextRival(kept: Set<String>) -> ConflictText? {
        rivals.first { place(of: $0, kept: kept) != .colleague } ?? rivals.first
    }

    /// Returns the common base for merging a rival. Throws if it is unknown or not on this machine.
    package func mergeBase(of rival: ConflictText, kept: Set<String>) throws(MissingBase) -> String
    {
        guard let base = base(of: rival) else { throw .unknown }
        guard base == current.revision || kept.contains(base) else { throw .notKept }
        return base
    }

    /// Whether discarding a rival also removes it from colleagues' lists. That is not so for a text
    /// that is missing on this machine, because the editor cannot have read it.
    package func sharesDiscarding(of rival: ConflictText, kept: Set<String>) -> Bool {
        place(of: rival, kept: kept) != .colleague
    }

    /// Refuses while the editor has unsaved changes: saving them would overwrite the merged text.
    package func checkWindows(under lock: Lock?) throws(ReplacementRefusal) {
        if let lock, lock.isEditorsOwn, lock.isUnsaved {
            throw .unsavedWindow
        }
    }

    /// Refuses if the file is open outside Byline, or lacks a colleague's last save. A missing save
    /// that is one of the conflict's texts is expected, and does not count.
    package func checkCopy(_ permission: Permission?) throws(ReplacementRefusal) {
        switch permission {
        case .openOutside(let outside): throw .openOutside(outside)
        case .lacks(let save) where !lists(save.revision): throw .lacks(save)
        default: break
        }
    }

    /// Throws if the file's revision has changed. For example, Grace's next save may arrive while
    /// Ada reads the merged text, which then lacks that save.
    ///
    /// - Parameter revision: the file's revision at another moment, or a prefix of it.
    package func checkFile(is revision: String) throws(ReplacementRefusal) {
        guard current.key.hasPrefix(revision) else { throw .fileChanged }
    }
}
