/// The result of setting up a home with `bylined`, by founding or joining a newsroom.
public struct Membership: Codable, Hashable, Sendable {
    /// The newsroom's id.
    public let newsroom: String
    /// The newsroom's name.
    public let name: String
    /// This machine's member id.
    public let member: String
    /// The editor's name.
    public let editor: String
    /// The device's name.
    public let device: String
    /// The home: the directory with the daemon's state.
    public let home: String
    /// The founder's recovery code. It is not stored anywhere else.
    public let recovery: String?
    /// The directory that has the newsroom which this one has replaced.
    public var former: String?
    /// The members of that newsroom who are not in this one yet; nil if there are none.
    public var uninvited: Uninvited?
    /// A warning, as when a colleague has the same name.
    public var warning: String?

    /// Creates a membership.
    public init(
        newsroom: String, name: String, member: String, editor: String, device: String,
        home: String, recovery: String?
    ) {
        self.newsroom = newsroom
        self.name = name
        self.member = member
        self.editor = editor
        self.device = device
        self.home = home
        self.recovery = recovery
    }
}

extension Holder {
    /// The warning for an editor who has just chosen this member's name.
    package var namesakeWarning: String {
        "the editor on \(device) is also called \(editor); if that is you, link your machines with "
            + "`byline devices`, or else choose another name with `byline rename`"
    }
}

/// The members of a former newsroom who have still to be invited to the new one.
public struct Uninvited: Codable, Hashable, Sendable {
    /// A colleague's machine.
    public struct Machine: Codable, Hashable, Sendable {
        /// The editor's name.
        public let editor: String
        /// The device's name.
        public let device: String

        package init(editor: String, device: String) {
            self.editor = editor
            self.device = device
        }
    }

    /// The colleagues' machines.
    public let colleagues: [Machine]
    /// The names of the guests.
    public let guests: [String]

    package init(colleagues: [Machine], guests: [String]) {
        self.colleagues = colleagues
        self.guests = guests
    }
}
