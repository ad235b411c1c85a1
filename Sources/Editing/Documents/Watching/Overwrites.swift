internal import BylineClient

/// Reports a change that ignored a lock, once to each of the two editors.
extension WatcherRole {
    /// Alerts this editor to a change that ignored the lock. Also notifies the other watchers, if
    /// the change was made on this machine.
    mutating func raise(
        _ message: ChangeMessage, under lock: Lock?, from origin: ChangeOrigin, isKept: Bool,
        hasReporter: Bool = false
    ) {
        guard let lock, alerts.markReported(.change(message.outcome)) else { return }
        if lock.holder.isSelf { markAnnounced() }
        // On a share, every watcher sees the change, so only the writer's machine broadcasts it.
        let mayBeFromThisCopy = file.setup.isCopy && origin != .remote
        let isHere = origin == .local || mayBeFromThisCopy
        if isHere {
            var message = message
            message.byEditor = origin == .local
            file.emit(.broadcast(message))
        } else {
            alerts.rememberUnattributed(message.outcome)
        }
        let source: Alert.Source
        if lock.holder.isSelf {
            source = sourceUnderOwnLock(from: origin, hasReporter: hasReporter)
        } else {
            source = isHere ? .thisMachine : .unknown
        }
        file.alert(.changed(message, holder: lock.holder, source, isKept: isKept))
    }

    private func sourceUnderOwnLock(from origin: ChangeOrigin, hasReporter: Bool) -> Alert.Source {
        if origin == .remote { return .anotherMachine }
        if let open = own.programs.first { return .outside(open.program.rawValue) }
        return hasReporter ? .outside("your editor") : .unknown
    }

    mutating func handleChangeMessage(_ message: ChangeMessage, by sender: Holder) {
        guard message.replaced == nil else { return alerts.addStaleSave(message, by: sender) }
        let isNew = alerts.markReported(.change(message.outcome))
        if message.isRenameByHolder {
            // The old name passes to the next in line, who may hold it before the file vanishes.
            if file.metadata != nil { alerts.markReported(.rename) }
            return
        }
        // Do not alert twice if the sync tool delivered the change before this message arrived.
        guard let lock, lock.holder.isSelf, alerts.takeUnattributed() != message.outcome
        else { return }
        if message.kind == .written, !isNew { return }
        // Her own text has gone already if the overwrite arrived while the watcher was stopped.
        let hasArrived = message.hasWritten(revision)
        let isCopied = file.keep(file.content, because: hasArrived ? .conflicting : .replaced)
        let isKept = isCopied && !hasArrived
        let source: Alert.Source = message.isByEditor ? .colleague(sender) : .copy(sender)
        file.storeConflict(
            file.heldText(
                hasArrived ? lock.lastRevision?.revision ?? lock.openedRevision : revision),
            file.text(
                message.revision, by: message.isByEditor ? TextAuthor(sender) : nil,
                from: message.base, origin: .copy(device: sender.device)))
        file.alert(.changed(message, holder: lock.holder, source, isKept: isKept))
    }

    /// Alerts the editor if a colleague has overwritten one of her saves with an older text.
    mutating func reportReplacements() -> Progress {
        guard !alerts.staleSaves.isEmpty else { return .done }
        guard file.lookUp() == .done else { return .waiting }
        for (message, sender) in alerts.takeStaleSaves() {
            let merge = file.merge(into: message.replaced)
            let lost = [message.replaced, merge?.file, merge?.other]
            guard let replaced = message.replaced,
                file.recordedSaves.contains(where: { lost.contains($0.revision) && $0.by.isSelf })
            else { continue }
            file.storeConflict(
                file.text(replaced),
                file.text(message.revision, by: TextAuthor(sender), from: message.base))
            file.alert(.replaced(revision: replaced, by: sender))
        }
        return .done
    }
}
