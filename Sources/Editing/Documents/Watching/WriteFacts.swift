enum ChangeOrigin: Hashable, Sendable {
    /// The change was made on this machine.
    ///
    /// That is known on a network file system, where inotify reports only local changes.
    case local
    /// The change came from another machine: a sync tool downloaded it, or only polling found it on
    /// a network share.
    case remote
    case unknown
}

/// Which program on this machine may have made a write.
enum WriteAuthor: Hashable, Sendable {
    /// One of the programs in which the editor has the file open.
    case ownProgram
    /// The editor has the file open, but none of those programs seems to have made the write.
    case otherProgram
    /// The watcher knows of no program in which the editor has the file open.
    case unknown
}

/// The evidence about a write to a watched file. Linux does not tell an ordinary user which process
/// wrote a file, so the author must be inferred.
struct WriteFacts: Hashable, Sendable {
    enum Holder: Sendable {
        case me, colleague, nobody

        /// Classifies the holder, preferring this editor, because her lock may have passed to a
        /// colleague right after the write.
        init(isMe: Bool, isColleague: Bool) {
            if isMe {
                self = .me
            } else {
                self = isColleague ? .colleague : .nobody
            }
        }
    }

    enum Verdict: Sendable {
        case ownSave
        /// The write is a recorded save, or there is no evidence that it ignored a lock.
        case expected
        /// The write ignored the lock.
        case overwrite
    }

    var holder: Holder
    var origin = ChangeOrigin.unknown
    var author = WriteAuthor.unknown
    /// Whether a local program holds the lock and reports its own saves. A write that it has not
    /// reported is then not its save.
    var hasReporter = false
    /// Whether the content is the article's last recorded revision.
    var isLastRevision = false
    /// Whether the content is an earlier revision or the holder's base, which sync may deliver
    /// late.
    var isLateArrival = false
    /// Whether the content was written on a share before a colleague passed the lock to this
    /// editor.
    var predatesHandover = false
    /// A colleague's watcher has reported this content as an overwrite.
    var isReported = false
    /// Whether the holder's machine records her saves, without which they look like overwrites.
    var holderRecordsSaves = true
    /// Whether a local program made the write while colleagues were unreachable, and one of them
    /// held the article at the last contact.
    var bypassesLastKnownLock = false

    var isSaveByOwnProgram: Bool { verdict == .ownSave && author == .ownProgram }

    /// Whether the file now has the holder's text: either a new save of hers, or the last recorded
    /// revision.
    var isHoldersText: Bool {
        let isNewSave = holder == .me && verdict == .ownSave
        return isLastRevision || isNewSave
    }

    var verdict: Verdict {
        if isLastRevision { return .expected }
        let isFromElsewhere = origin == .remote || isReported
        if author == .ownProgram, !isFromElsewhere { return .ownSave }
        switch holder {
        case .nobody: return bypassesLastKnownLock && !isFromElsewhere ? .ownSave : .expected
        case .me:
            if isLateArrival { return .expected }
            // The previous holder's last save is expected. If the document is open, though, the
            // program has an older text, and the editor must be warned.
            if predatesHandover, origin != .local, author == .unknown, !hasReporter {
                return .expected
            }
            let isByOtherProgram = author == .otherProgram || hasReporter
            return isFromElsewhere || isByOtherProgram ? .overwrite : .ownSave
        case .colleague:
            if origin == .local { return .overwrite }
            if isFromElsewhere || isLateArrival { return .expected }
            return holderRecordsSaves ? .overwrite : .expected
        }
    }
}
