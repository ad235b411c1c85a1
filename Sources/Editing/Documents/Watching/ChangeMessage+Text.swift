package import BylineClient

extension ChangeMessage {
    /// The message that tells a guest of a change to an article that she holds. It says "may",
    /// because her host cannot see her own copy.
    package func textForGuest(sender: String, _ words: Wording) -> String {
        let change =
            isByEditor
            ? words.change(self, by: sender) : words.change(self, onMachineOf: sender)
        return words.join([
            words.text(of: change, whileHeldBy: nil),
            words.t("Your changes may be missing from the file."),
            words.t("Save your text under another name, and talk to them."),
        ])
    }
}

/// The sentences that describe a change to a held file.
extension Wording {
    /// Returns the description of a change, followed by who holds the article.
    ///
    /// - Parameter holder: nil if the reader of the message holds the article.
    func text(of change: String, whileHeldBy holder: Holder?) -> String {
        let holding =
            holder.map { t("{name} holds it.", ["name": subject($0)]) } ?? t("You hold it.")
        return isForTerminal ? "\(change) while \(holding)" : join([change, holding])
    }

    func change(_ message: ChangeMessage, from source: Alert.Source) -> String {
        var values = ["file": newName(in: message)]
        switch source {
        case .colleague(let author): return change(message, by: name(author))
        case .unknown:
            return switch message.kind {
            case .written: t("{article} was overwritten.", values)
            case .deleted: t("{article} was deleted.", values)
            case .renamed: t("{article} was renamed to {file}.", values)
            }
        case .thisMachine:
            return switch message.kind {
            case .written: t("{article} was overwritten on this machine.", values)
            case .deleted: t("{article} was deleted on this machine.", values)
            case .renamed: t("{article} was renamed to {file} on this machine.", values)
            }
        case .anotherMachine:
            return switch message.kind {
            case .written: t("{article} was overwritten from another machine.", values)
            case .deleted: t("{article} was deleted from another machine.", values)
            case .renamed: t("{article} was renamed to {file} from another machine.", values)
            }
        case .outside(let program):
            values["program"] = "\(program)"
            return switch message.kind {
            case .written: t("{article} was overwritten outside {program}.", values)
            case .deleted: t("{article} was deleted outside {program}.", values)
            case .renamed: t("{article} was renamed to {file} outside {program}.", values)
            }
        case .copy(let owner):
            values["device"] = owner.device
            return switch message.kind {
            case .written: t("The copy of {article} on {device} was overwritten.", values)
            case .deleted: t("The copy of {article} on {device} was deleted.", values)
            case .renamed: t("The copy of {article} on {device} was renamed to {file}.", values)
            }
        }
    }

    fileprivate func change(_ message: ChangeMessage, by name: String) -> String {
        let values = ["file": newName(in: message), "name": name]
        return switch message.kind {
        case .written: t("{article} was overwritten by {name}.", values)
        case .deleted: t("{article} was deleted by {name}.", values)
        case .renamed: t("{article} was renamed to {file} by {name}.", values)
        }
    }

    fileprivate func change(_ message: ChangeMessage, onMachineOf name: String) -> String {
        let values = ["file": newName(in: message), "name": name]
        return switch message.kind {
        case .written: t("{article} was overwritten on the machine of {name}.", values)
        case .deleted: t("{article} was deleted on the machine of {name}.", values)
        case .renamed: t("{article} was renamed to {file} on the machine of {name}.", values)
        }
    }

    private func newName(in message: ChangeMessage) -> String { message.to ?? t("another name") }
}
