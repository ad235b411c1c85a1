/// How near a member is.
public typealias PresenceState = Word<Presence>

extension PresenceState {
    /// Heard from lately.
    public static var here: Self { named() }
    /// Three beacons missed, or its link broke: being probed.
    public static var quiet: Self { named() }
    /// Not heard from by any path, or it said goodbye.
    public static var gone: Self { named() }
}

/// A member of the newsroom and what it is doing.
public struct Presence: Codable, Hashable, Sendable {
    /// The member's id, lower-case hex.
    public let member: String
    /// The editor's name.
    public let editor: String
    /// The device's name.
    public let device: String
    /// Here, quiet or gone.
    public let state: PresenceState
    /// Whether that is the member whose daemon was asked.
    public let isSelf: Bool
    /// The articles it holds, in byte-wise order of their ids.
    public let editing: [String]
    /// When it was last heard, by the asked daemon's clock; nil when never.
    public let lastHeard: Timestamp?
    /// Whether the editor is a person, or a program.
    public let kind: Kind
    /// Whether its people are at work; nil where nothing is known of them now.
    public let activity: ActivityState?
    /// When they last did something, by the asked daemon's clock and to the minute.
    public let lastActive: Timestamp?
    /// The articles that they have open without holding them.
    public let viewing: [String]
    /// What programs on its machine hold, of ``editing``.
    public let agents: [AgentWork]
    /// What it may do, as ``Member/role`` says; nil for one that is no member any more.
    public let role: String?
    /// Whether it is another machine of the asked daemon's editor, by the word of both.
    public let isOwn: Bool
    /// Its editor's away note.
    public var away: AwayNote?
    /// The reported state of the articles in ``editing``, by id; nil if there is none.
    public var changes: [String: ChangeStatus]?
    /// The names of the folders that it watches; nil if there are none.
    public var folders: [String]?

    /// What a program holds.
    public struct AgentWork: Codable, Hashable, Sendable {
        /// The program's name.
        public let agent: String
        /// The articles that it holds, in byte-wise order of their ids.
        public let editing: [String]

        /// A program and its articles.
        public init(agent: String, editing: [String]) {
            self.agent = agent
            self.editing = editing
        }
    }

    /// A member's presence.
    public init(
        _ who: Holder, state: PresenceState, editing: [String], lastHeard: Timestamp?,
        activity: ActivityState? = nil, lastActive: Timestamp? = nil, viewing: [String] = [],
        agents: [AgentWork] = [], role: String? = nil, isOwn: Bool = false
    ) {
        (member, editor, device) = (who.member, who.editor, who.device)
        (isSelf, kind) = (who.isSelf, who.kind)
        self.state = state
        self.editing = editing
        self.lastHeard = lastHeard
        self.activity = activity
        self.lastActive = lastActive
        self.viewing = viewing
        self.agents = agents
        self.role = role
        self.isOwn = isOwn
    }

    private enum CodingKeys: String, CodingKey {
        case member, editor, device, state, editing, lastHeard, kind, activity, lastActive
        case viewing, agents, role, away, changes, folders
        case isSelf = "self"
        case isOwn = "own"
    }

    /// Writes `null` for a missing time or activity.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(member, forKey: .member)
        try container.encode(editor, forKey: .editor)
        try container.encode(device, forKey: .device)
        try container.encode(state, forKey: .state)
        try container.encode(isSelf, forKey: .isSelf)
        try container.encode(editing, forKey: .editing)
        try container.encode(lastHeard, forKey: .lastHeard)
        try container.encode(kind, forKey: .kind)
        try container.encode(activity, forKey: .activity)
        try container.encode(lastActive, forKey: .lastActive)
        try container.encode(viewing, forKey: .viewing)
        try container.encode(agents, forKey: .agents)
        try container.encodeIfPresent(role, forKey: .role)
        try container.encode(isOwn, forKey: .isOwn)
        try container.encodeIfPresent(away, forKey: .away)
        try container.encodeIfPresent(changes, forKey: .changes)
        try container.encodeIfPresent(folders, forKey: .folders)
    }
}
