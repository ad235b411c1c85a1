/// What is to be done about an action, as a value. Effects are carried out in their order.
///
/// Indirect, as events are: lists of them are passed on several times, and hold whole claims.
public indirect enum Effect: Hashable, Sendable {
    /// Answer a request.
    case answer(RequestID, Reply)
    /// Send to everyone, sealed, on the fast path; may be lost.
    case multicast(Message)
    /// Send over links.
    case send(Message, to: [LinkID])
    /// Bring these records to the disk, whole and after those of all earlier writes. Writes that
    /// wait together are one transaction (`WriteQueue`); `Event.written` or `refused` follows.
    case write(UInt64, [Record])
    /// Open a link.
    case dial(Endpoint)
    /// Close a link, once what was sent on it is out.
    case close(LinkID)
    /// Probe the gateways and query mDNS; `Event.networkSurveyed` follows.
    case surveyNetwork
    /// Look up this peer's network without sending anything; `Event.networkIdentified` follows if
    /// the peer is on-link and the gateway is known.
    case identifyNetwork(Endpoint)
    /// Make a new newsroom key, and hand the fact back with `Command.adopt`.
    case rotateKey(KeyOrder)
    /// Let `NewsroomLimits.gathering` pass; `Event.gathered` follows.
    case gather
    /// Tell whoever watches on this machine.
    case notify(Announcement)
    /// Have the local journal do something; nothing else waits for it.
    case journal(JournalTask)
}
