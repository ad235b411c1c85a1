/// What messages call a member. Only a terminal has "you" as a name.
extension Wording {
    /// A machine is named only if its editor has two, or the members are unknown.
    ///
    /// - Parameter fullName: such as "Grace on host-2".
    package func name(ofMember fullName: String) -> String {
        members.first { "\($0.editor) on \($0.device)" == fullName }.map(name(of:)) ?? fullName
    }

    package func name(_ holder: Holder?) -> String {
        guard let holder else { return t("someone") }
        if isForTerminal, holder.isSelf { return holder.description }
        let member = name(of: (holder.editor, holder.device))
        guard let agent = holder.agent else {
            return holder.isNamedAsAgent ? t("the agent {name}", ["name": member]) : member
        }
        if holder.isSelf { return t("your agent {agent}", ["agent": agent]) }
        return t("the agent {agent} of {name}", ["agent": agent, "name": member])
    }

    /// The name for the beginning of a sentence. A person's name keeps its case.
    package func subject(_ holder: Holder?) -> String {
        if isForTerminal { return name(holder) }
        guard let holder else { return t("Someone") }
        let member = name(of: (holder.editor, holder.device))
        guard let agent = holder.agent else {
            return holder.isNamedAsAgent ? t("The agent {name}", ["name": member]) : member
        }
        if holder.isSelf { return t("Your agent {agent}", ["agent": agent]) }
        return t("The agent {agent} of {name}", ["agent": agent, "name": member])
    }

    /// The holder's name for the beginning of a sentence, with any away note.
    package func holder(of lock: Lock?) -> String {
        let name = subject(lock?.holder)
        guard let away = lock?.away, lock?.holder.isSelf == false else { return name }
        return t("{name} (away: \"{note}\")", ["name": name, "note": away.note])
    }

    func isYou(_ holder: Holder?) -> Bool { holder?.isSelf == true && holder?.agent == nil }

    /// Returns whether the editor's name, in any letter case, belongs to this machine alone.
    package func isOnlyMachine(_ member: Member) -> Bool {
        let name = member.editor.lowercased()
        let namesakes = members.filter { $0.editor.lowercased() == name }
        return namesakes.count == 1 && namesakes[0].device == member.device
    }

    package func name(of member: Member) -> String {
        if isOnlyMachine(member) { return member.editor }
        return t("{editor} on {device}", ["editor": member.editor, "device": member.device])
    }
}

extension Holder {
    fileprivate var isNamedAsAgent: Bool { kind == .agent && !isSelf }
}

extension Wording {
    /// The wording for a terminal that names these members, about no article.
    package init(naming members: [Presence]) {
        self.init(
            terminalAbout: "", now: Timestamp(milliseconds: 0),
            members: members.map { ($0.editor, $0.device) })
    }
}
