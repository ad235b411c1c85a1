internal import BylineClient
internal import FileFacts

/// A file's path in its folder after a rename, and the article id of that path.
package struct NewName: Hashable, Sendable {
    package let path: String
    package let article: String
    /// Whether the name differs from the old one only in case, on a case-insensitive file system.
    package let isRespelled: Bool
    /// Whether the file has left the synced files. Colleagues must not learn such a name.
    package var isPrivate = false

    package init(path: String, article: String, isRespelled: Bool = false) {
        self.path = path
        self.article = article
        self.isRespelled = isRespelled
    }
}

/// The state that moves from the old name's ``Document`` to the new name's when a file is renamed.
package struct Transfer: Hashable, Sendable {
    package let name: NewName
    package var programs: [MarkedProgram] = []
    /// The article that the file was renamed to, if a program has since saved under the old name.
    /// That article lacks the save.
    package var leftBehind: String?
    var isOwnText = false
    var formerArticle: String?
}

/// Follows renames and deletions.
extension WatcherRole {
    mutating func judgeDisappearance(_ change: PendingChange) -> Progress {
        if case .none = change.newName, let metadata = file.metadata {
            return file.ask(.newName, .findName(metadata))
        }
        let isPrivate = change.newName??.isPrivate == true
        let found = isPrivate ? nil : change.newName ?? nil
        let old = file.content
        let metadata = file.metadata
        let origin = origin
        // A rename that was seen before her turn came was made under her colleague's lock.
        let predatesTurn =
            found != nil && change.ownClaim == nil && change.articleView.colleaguesLock != nil
        let isHeld = isMine && !predatesTurn
        let lock = isHeld ? lock : change.articleView.colleaguesLock
        let isSuspect = mayBeRemovedHere(change, isRename: found != nil)
        if !isHeld, lock != nil, isSuspect, file.setup.isCopy, change.git == .unasked {
            return file.ask(.git, .askGit)
        }
        guard found == nil || file.lookUp() == .done else { return .waiting }
        let wasAnnounced = alerts.has(.rename)
        accept(nil)
        let isKept = lock != nil && found == nil && file.keep(old, because: .replaced)
        if let found { follow(to: found, metadata: metadata) }
        // Syncthing normalizes the Unicode form of names. The article is the same, but the path
        // that the program has open no longer exists.
        guard found?.article != file.article else {
            writes.rememberMove(to: file.article, metadata)
            return .done
        }
        guard lock != nil, !wasAnnounced else { return .done }
        let message = ChangeMessage(
            article: file.article, kind: found == nil ? .deleted : .renamed, to: found?.article)
        let mayBeByHolder = origin == .local || file.setup.isCopy || found?.isRespelled == true
        let ignoresLock = isSuspect && change.git != .checkout
        if isHeld, found != nil || isPrivate, mayBeByHolder {
            // A rename by the holder is announced, and raises no alert.
            if alerts.markReported(.change(message.outcome)) { file.emit(.broadcast(message)) }
        } else if isHeld || ignoresLock {
            raise(message, under: lock, from: origin, isKept: isKept)
        }
        return .done
    }

    /// Whether this machine may have renamed or deleted the file.
    ///
    /// A change of unknown origin counts only if the file may be read and the holder runs a
    /// watcher, because that watcher would announce her own rename. It announces none once
    /// she has released the old name, which VS Code does right after a rename.
    private func mayBeRemovedHere(_ change: PendingChange, isRename: Bool) -> Bool {
        let mayBeUnannouncedRename = isRename && articleView.colleaguesLock == nil
        return switch origin {
        case .local: true
        case .remote: false
        case .unknown:
            file.isSafeToRead && change.articleView.isHolderWatching && !mayBeUnannouncedRename
        }
    }

    /// Moves this editor's programs and lock to the file's new name.
    private mutating func follow(to name: NewName, metadata: FileMetadata?) {
        guard isMine || !own.programs.isEmpty, name.article != file.article else { return }
        var transfer = Transfer(
            name: name, programs: own.programs.filter { $0.closed == nil })
        transfer.isOwnText = writes.isOwnText || name.isRespelled
        // Do not move an agent's lock: it claims the new name itself, and a claim here would block
        // it.
        if let lock = file.history.records?.lock, lock.holder.isSelf, lock.agentProgram == nil {
            if lock.isLasting {
                file.emit(.moveClaim(lock, to: name.article))
            } else if own.programs.isEmpty {
                // Another program's session holds the old name. The new lock ends with that lock.
                transfer.formerArticle = own.takeFormerArticle() ?? file.article
                writes.rememberMove(to: name.article, metadata)
            }
        }
        own.removePrograms { $0.closed == nil }
        file.emit(.transfer(transfer))
    }

    /// Moves a program back to the old name's document if it has saved under that name again,
    /// because it did not notice the rename.
    mutating func returnToOldNames() {
        for program in own.programs {
            guard let name = program.status.oldName, let metadata = program.status.oldNameMetadata
            else {
                continue
            }
            // An unchanged file under the old name means that the rename was undone, not a new
            // save.
            let isRenamedBack = metadata.hasSizeAndTime(of: file.metadata)
            own.removePrograms { $0.id == program.id }
            file.emit(
                .transfer(
                    Transfer(
                        name: name, programs: [program],
                        leftBehind: isRenamedBack ? nil : file.article))
            )
        }
    }

    mutating func receive(_ transfer: Transfer) {
        own.adopt(transfer.programs)
        writes.markText(isOwn: writes.isOwnText || transfer.isOwnText)
        if let article = transfer.leftBehind {
            writes.rememberMove(to: article, nil)
            writes.addMissedReport(canRead: file.isSafeToRead)
        }
        guard let former = transfer.formerArticle, former != file.article else { return }
        own.mirror(former)
        file.requestClaim()
    }

    /// Warns the editor if her save has recreated a renamed file under its old name.
    mutating func warnOfSaveUnderOldName(isOwnSave: Bool) {
        guard let moved = writes.takeMove(), isOwnSave,
            let metadata = file.metadata, !metadata.hasSizeAndTime(of: moved.metadata)
        else {
            return
        }
        file.alert(.savedUnderOldName(movedTo: moved.article))
    }
}
