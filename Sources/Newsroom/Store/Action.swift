public import Replication

/// Something that happened, with the time at which it did: all that a reducer knows of clocks.
public struct Action: Hashable, Sendable, Codable {
    /// Both clocks' readings.
    public let time: Time
    /// What happened.
    public let event: Event

    /// An event at a time.
    public init(at time: Time, _ event: Event) {
        self.time = time
        self.event = event
    }
}

/// What can happen to a node.
public indirect enum Event: Hashable, Sendable, Codable {
    /// The daemon started; the first action of a run.
    case started(Boot)
    /// Time passed.
    case tick
    /// Somebody on this machine asks for something.
    case command(RequestID, Command)
    /// A datagram came, opened and verified.
    case datagram(Message, from: Endpoint)
    /// A link came up; both sides proved their keys.
    case linkUp(LinkID, MemberID, Endpoint, isDialled: Bool)
    /// A message came over a link, verified.
    case message(LinkID, Message)
    /// A link is down.
    case linkDown(LinkID)
    /// A dial failed. Refused means that the machine answered and nobody listens there.
    case dialFailed(Endpoint, isRefused: Bool)
    /// The machine's network is another one, or may be: a carrier was lost, an address or the
    /// default route changed.
    case networkChanged
    /// The result of `Effect.surveyNetwork`.
    case networkSurveyed(NetworkSurvey)
    /// The peer of an `Effect.identifyNetwork` is on this network.
    case networkIdentified(NetworkID)
    /// The machine is about to sleep.
    case sleeping
    /// The machine has woken, or the sleep was cancelled.
    case woke
    /// mDNS has spoken of these addresses since the last tick.
    case discovered([Hint])
    /// All writes up to this one are on disk; the records are those that came to it now.
    case written(UInt64, [Record])
    /// The disk took none of these records, the last of which are of this write. It is given them
    /// again with the next one.
    case refused(UInt64, [Record])
    /// What was gathered since `Effect.gather` is to leave now.
    case gathered
    /// A program on this machine asked whether it may save the article, perhaps from a revision.
    case checked(ArticleID, revision: Text? = nil)
    /// A connection of a session closed; it may have others.
    case sessionClosed(SessionID)
    /// The local journal did what an effect asked it for.
    case journalAnswered(JournalAnswer)
    /// The daemon is about to stop.
    case stopping
}
