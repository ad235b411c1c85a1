internal import BylineClient
internal import Documents

/// D4: every alarm has a cause, and names no innocent person.
///
/// These are exempt:
///
/// - An alarm about a write within 15 seconds of an absence or restart, or within 2 seconds before
///   a rival's claim.
/// - A "may" about a stale window, once its editor has reloaded.
/// - An alarm about a discarded save, if the article was opened within 2 seconds.
extension Office {
    func check(_ alert: Alert, about name: String, on machine: Machine) {
        checkMarkerlessSave(alert, on: machine)
        let hasCause =
            switch alert {
            case .changed(let message, let holder, let source, _):
                hasCause(message, holder, source, on: machine)
            case .stale(let save): lacks(save.revision, name, on: machine)
            case .arrived(let save):
                !lacks(save.revision, name, on: machine) || isSuperseded(save.revision)
            case .savedWithoutLock:
                record.writes.contains {
                    $0.machine == machine.index && $0.author != .agent && !isInnocent($0)
                }
            case .savedUnderOldName: record.hasMoved
            case .openOutside, .openedElsewhere: isOpenInWord
            case .conflict(let conflict):
                isAuthor(
                    conflict.displaced, of: Texts.text(of: conflict.file.revision), for: machine)
                    && isAuthor(
                        conflict.current, of: machine.directory.text(of: name), for: machine)
            case .outdated(let save):
                machine.program.map { $0.loaded != machine.directory.text(of: name) } ?? true
                    || machine.acts.contains(.reload) && isByOther(save?.revision, than: machine)
            // D11 checks these.
            case .unread, .savedOverChanges, .overwritten: true
            case .savedOverNewer(let save): hasReplaced(save?.revision, on: machine)
            case .replaced(let revision, let author):
                self.machine(of: author).map { hasReplaced(revision, on: $0) } == true
            case .held(let lock):
                !lock.holder.isSelf
                    && (!machine.isDaemonRunning || machine.seenClaims.contains(lock.claim))
                    && !machine.acts.isDisjoint(with: [.open, .saveAs])
            case .unprotected:
                machine.lock(of: name).map { !$0.isEditorsOwn || $0.state != .held } ?? true
            case .note(let handover): self.machine(of: handover.from)?.acts.contains(.give) == true
            case .yielding(let recipient): recipient.flatMap(self.machine)?.hasTaken == true
            case .lost: machine.lastLoss != nil || machine.lastDisturbance != nil
            case .released:
                !machine.acts.isDisjoint(with: [.release, .give]) || machine.hasTaken
                    || record.hasMoved
            case .saveBlocked:
                record.hasMoved
                    || record.writes.contains {
                        !texts.leads($0.text, to: machine.program?.loaded ?? 0)
                    }
                    || machine.acts.contains(.reload)
            }
        guard !hasCause else { return }
        let text = alert.text(about: name, now: Timestamp(since1970: clock.wall))
        fail(
            .noFalseAlarm,
            "\(machine.index) is told: \(text)"
        )
    }

    /// Whether a write was made under the rules, at a time when everybody could learn of that.
    func isInnocent(_ write: Record.Write) -> Bool {
        guard write.author != .git else { return true }
        let wasDisturbed =
            record.lastDisturbance.map { $0 > write.at - .seconds(15) } == true || !isUndisturbed
        // Two editors may begin at the same moment, and one of them then loses.
        let rival = machines[write.machine].lock(of: write.name).flatMap {
            $0.holder.isSelf ? nil : $0
        }
        // The race ends with the rival's claim, however much later the alarm comes.
        let written = clock.wall - (now - write.at)
        let wasContested =
            rival.map { .milliseconds($0.since.milliseconds) - written < .seconds(2) } ?? false
        return !write.author.ignoresLocks && write.isLegitimate && !wasDisturbed && !wasContested
    }

    private func hasCause(
        _ message: ChangeMessage, _ holder: Holder, _ source: Alert.Source, on machine: Machine
    ) -> Bool {
        guard message.kind == .written else {
            return record.hasMoved && !(isUndisturbed && holder.isSelf)
        }
        let text = Texts.text(of: message.revision)
        let writes = record.writes.filter {
            text ?? $0.text == $0.text && $0.name == message.article
        }
        // The holder's own pull does replace the text in her program.
        let causes = writes.filter {
            !isInnocent($0) || $0.author == .git && $0.machine == machine.index && holder.isSelf
        }
        guard case .colleague(let author) = source else { return !causes.isEmpty }
        return causes.contains { $0.machine == self.machine(of: author)?.index }
    }

    private func isByOther(_ revision: String?, than machine: Machine) -> Bool {
        record.writes.contains {
            Texts.text(of: revision) ?? $0.text == $0.text
                && ($0.machine != machine.index || $0.author != .program)
        }
    }

    /// Whether a save has replaced a text that it lacks. The watcher cannot see every reload.
    private func hasReplaced(_ revision: String?, on machine: Machine) -> Bool {
        record.writes.contains { write in
            guard write.machine == machine.index,
                let old = Texts.text(of: revision) ?? write.replaced
            else { return false }
            return !texts.leads(old, to: write.text)
                && (revision == nil || texts.leads(old, to: write.replaced ?? old))
        }
            || machine.acts.contains(.reload)
                && (scenario.storage == .smb || scenario.programs[machine.index] == .libreOffice)
    }

    private func lacks(_ revision: String, _ name: String, on machine: Machine) -> Bool {
        guard let saved = Texts.text(of: revision), let text = machine.directory.text(of: name)
        else { return true }
        return texts.edition(of: saved) == texts.edition && !texts.leads(saved, to: text)
            && !record.withdrawn.contains(saved)
    }

    /// Whether the saved text has lost against a concurrent one, which has arrived in its place.
    private func isSuperseded(_ revision: String) -> Bool {
        record.writes.contains { $0.text > Texts.text(of: revision) ?? 0 }
    }

    private func isAuthor(_ author: Conflict.Author, of text: Int?, for reader: Machine) -> Bool {
        let named: Machine?
        switch author {
        case .unknown: return true
        case .thisEditor: named = reader
        case .other(let holder): named = machine(of: holder)
        }
        return record.writes.contains { $0.text == text && $0.machine == named?.index }
    }

    func checkFork(_ own: Int, _ other: Int) {
        record.forks += 1
        guard
            texts.leads(own, to: other) || texts.leads(other, to: own)
                || texts.edition(of: own) != texts.edition(of: other)
                || !record.withdrawn.isDisjoint(with: [own, other])
        else { return }
        fail(.noFalseAlarm, "the texts \(own) and \(other) are called a fork")
    }
}
