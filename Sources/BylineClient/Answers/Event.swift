/// Whatever a watcher can be told: a name, a sentence, and the fields that this event has. The API,
/// `byline watch`, hooks, the desktop and the log tell the same one.
public struct Event: Codable, Hashable, Sendable {
    /// What happened, as a word.
    public let name: EventName
    /// What happened, as a sentence without capital and period, which speaks to the editor of the
    /// asked daemon. It has no control characters (``Swift/String/withoutControls``).
    public let text: String
    /// The article; nil when it is about people, several articles or this reader.
    public var article: String?
    /// The desk of the article's claim, if that named one.
    public var desk: String?
    /// The article's lock now; nil when it is free. Of a pending claim, that claim.
    public var lock: Lock?
    /// Who did it: who has a lost article, who gave one, asks, answers, or withdrew a claim; whose
    /// key two machines run with; which admin changed a member's place.
    public var by: Holder?
    /// Whose place in the newsroom changed.
    public var member: Holder?
    /// To whom an article was left, or is about to go.
    public var to: Holder?
    /// Who waits for the article now, the first first.
    public var line: [Waiter]?
    /// Why an article was lost.
    public var reason: LossReason?
    /// The reason given for a take-over or a removal, or why a lock is unverified.
    public var why: String?
    /// When whoever has a lost article got it, by the clock of that machine.
    public var since: Timestamp?
    /// What a holder answers.
    public var answer: AnswerWord?
    /// A word of whoever asks or answers to the other.
    public var message: String?
    /// In how many seconds a question is answered at the latest, or an article given.
    public var seconds: Int?
    /// The id under which it is told again, at the beginning of each stream, until somebody has
    /// seen it. An answer has that of its question (``LockAnswer/question``).
    public var notice: String?
    /// The notices that were seen.
    public var notices: [String]?
    /// When a notice was made, by the asked daemon's clock.
    public var at: Timestamp?
    /// The session that the event is for. For a loss, the first of ``sessions``.
    public var session: String?
    /// The articles that it holds or waits for.
    public var articles: [String]?
    /// Those of them that the daemon cannot vouch for now: somebody else may have them.
    public var unverified: [String]?
    /// Where an article goes on, as that session sees it.
    public var goesOn: Whereabouts?
    /// The sessions of this machine that had a lost article open, or are asked to yield.
    public var sessions: [String]?
    /// Where the machines of one key are, as far as that is known.
    public var hosts: [String]?
    /// All members in a snapshot; else the one who came or went, or those who look different.
    public var presence: [Presence]?
    /// Who has or waits for which article: all of it in a snapshot, else what looks different.
    public var locks: [Lock]?
    /// The daemon that tells this: in a snapshot, and where it is another than before.
    public var daemon: DaemonSummary?
    /// What an application emitted.
    public var action: EmittedAction?
    /// What applications emitted that is still in their members' windows, by stamp; in a snapshot.
    public var actions: [EmittedAction]?
    /// Whether a stream could not go on where its reader wanted; in a snapshot.
    public var gap: Bool?
    /// Until when a lost article can be taken back.
    public var undoUntil: Timestamp?

    enum CodingKeys: String, CodingKey {
        case name = "event"
        case text, article, desk, lock, by, member, to, line, reason, why, since, answer, message
        case seconds, notice, notices, at, session, articles, unverified, goesOn, sessions, hosts,
            presence
        case locks, daemon, action, actions, gap, undoUntil
    }

    /// An event with its sentence, which may quote other members' words.
    ///
    /// - Parameter fill: sets the other fields; the desk is the lock's unless it sets another.
    public init(
        _ name: EventName, _ text: String, of article: String? = nil,
        fill: (inout Event) -> Void = { _ in }
    ) {
        self.name = name
        self.text = text.withoutControls
        self.article = article
        fill(&self)
        desk = desk ?? lock?.desk
    }

    /// That an application emitted an action.
    public static func emitted(_ action: EmittedAction) -> Event {
        Event(.action, "\(action.emission.by) emitted \(action.type)") { $0.action = action }
    }

    /// The last event of a reader who did not keep up.
    public static let overflow = Event(.overflow, "events were lost; watch again")

    /// Whether it concerns the editor, and not only whoever is curious.
    public var isPersonal: Bool {
        notice != nil || [.asked, .given, .moved, .yield, .blocked].contains(name)
            || FileAlert.names.contains(name)
    }
}
