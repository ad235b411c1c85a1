internal import BylineClient
internal import Newsroom
internal import Replication

/// Unsaved changes, hand-overs and away notes as the local API shows them.
extension Views {
    func changes(_ changes: Changes, of member: MemberID) -> ChangeStatus {
        ChangeStatus(
            .init(changes.state),
            since: timestamp(state.peers.localTime(changes.since, of: member)),
            revision: changes.revision?.description)
    }

    func report(_ handover: Handover) -> HandoverReport {
        let member = handover.from.member
        return HandoverReport(
            from: holder(member), changes: handover.changes.map { changes($0, of: member) },
            note: handover.note?.description)
    }

    func away(_ member: MemberID) -> AwayNote? {
        state.locking.away(of: member).map {
            AwayNote(
                note: "\($0.note)", since: timestamp(state.peers.localTime($0.since, of: member)))
        }
    }

    // MARK: Messages

    /// Returns a remark such as ` (away: "lunch")`, or an empty string.
    func awayRemark(_ member: MemberID) -> String {
        state.locking.away(of: member).map { " (away: \"\($0.note)\")" } ?? ""
    }

    /// Returns a remark such as "; Ada on host-1 saved it as revision 42", or an empty string.
    func handoverRemark(_ claim: Claim) -> String {
        state.locking.handover(before: claim).map { "; " + report($0).text } ?? ""
    }

    /// Returns a message such as "Ada has unsaved changes in budget on host-1 since 14:03 (3 min
    /// ago)".
    func unsavedChanges(in lock: Claim, isGone: Bool = false) -> TimedText {
        let who = holder(of: lock)
        let verb = lock.mayHave(or: who.isSelf && who.agent == nil ? "have" : "has")
        let subject = "\(who.isSelf ? "\(who)" : who.editor)\(awayRemark(lock.member))"
        let words =
            "\(subject)\(isGone ? " is gone, and" : "") \(verb) unsaved changes in "
            + "\(lock.article) on \(who.device)"
        guard let changes = lock.changes else { return TimedText(words) }
        let time = state.peers.localTime(changes.since, of: lock.member)
        return TimedText(words + " since ", timestamp(time), now: timestamp(state.now.wall))
            .then(" (\(ago(time)))")
    }

    /// Explains that unsaved changes block a wait, and how to get the article.
    func blockage(by lock: Claim, isGone: Bool = false) -> TimedText {
        unsavedChanges(in: lock, isGone: isGone)
            .then("; wait until they are saved, or take the article over without them")
    }

    /// Describes the text's state since a loss: whether unsaved changes remain on this machine, and
    /// who has saved it since.
    func aftermath(of notice: Notice) -> String {
        guard let mine = state.claim(of: notice.article, by: state.member), mine.id == notice.claim,
            !mine.isHeld
        else { return "" }
        let saved = laterSave(than: mine).map { "\($0.by) has saved \($0.what) since" }
        guard mine.isUnsaved else { return saved.map { "; " + $0 } ?? "" }
        let which = mine.changes?.state == .unsaved ? "your" : "any"
        return "; \(which) unsaved changes are only on this machine, and "
            + (saved ?? "no newer revision is recorded")
    }

    /// Returns the last save by a colleague since this member's claim ended.
    func laterSave(than mine: Claim) -> (by: Holder, what: String)? {
        if let last = state.locking.claims.lastRevision(of: mine.article),
            last.member != state.member,
            last != mine.revision
        {
            return (
                holder(last.member), "\(last.name)".isFileRevision ? "it" : "revision \(last.name)"
            )
        }
        // order-free: a maximum
        let last = state.contests[mine.article]?.contenders.values.map(\.claim)
            .filter { $0.term > mine.term && $0.changes?.state == .saved }.max { $0.id < $1.id }
        return last.map { (holder($0.member), "it") }
    }

    // MARK: Events

    func yield(_ lock: Claim, to recipient: MemberID) -> Event {
        let seconds = Int(NewsroomLimits.yieldDeadline.milliseconds / 1_000)
        let text = "save \(lock.article) now: it goes to \(holder(recipient)) within \(seconds) s"
        return Event(.yield, text, of: "\(lock.article)") {
            $0.to = holder(recipient)
            $0.seconds = seconds
            $0.lock = self.lock(of: lock.article)
            $0.sessions = state.owners(of: lock.article)?.sessions.map(\.description) ?? []
        }
    }

    func blocked(by lock: Claim) -> Event {
        let words = blockage(by: lock).after("you stay in line: ")
        return Event(.blocked, words.text, of: "\(lock.article)") {
            $0.textTime = words.time
            $0.lock = self.lock(of: lock.article)
        }
    }
}

extension Claim {
    /// The verb for its unsaved changes: `certain` only if a program has reported them.
    func mayHave(or certain: String) -> String {
        changes?.state == .possiblyUnsaved ? "may have" : certain
    }
}
