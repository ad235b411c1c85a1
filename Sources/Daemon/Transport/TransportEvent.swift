public import NewsroomValues
public import Replication

/// An event that the transport delivers to its owner, one at a time, on the owner's event loop.
public enum TransportEvent: Equatable, Sendable {
    /// A multicast datagram of at most `NewsroomLimits.datagramBytes` arrived. The endpoint is the
    /// sender's address and UDP port. Any host may have sent it, including this one.
    case datagram([UInt8], from: Endpoint)

    /// A link is up, and the other side has proven that it owns the key `peer`. The owner decides
    /// whether that key is a member's. The endpoint is the dialled one as it was given, or the
    /// remote address of an inbound link. The dialling side completes the handshake first, so a
    /// `linkDown` follows if the other side then rejects it.
    case linkUp(LinkID, peer: MemberID, endpoint: Endpoint, dialled: Bool)

    /// A frame of 1 to `NewsroomLimits.frameBytes` bytes arrived on a link that is up.
    case frame(LinkID, [UInt8])

    /// A link that was up has ended. The reason is human-readable.
    case linkDown(LinkID, reason: String, isClosedByPeer: Bool = false)

    /// A dial failed. Each dial ends in exactly one `linkUp` or `dialFailed`.
    case dialFailed(Endpoint, DialFailure)

    /// A connection, frame or datagram was dropped. `TransportCounters.drops` also counts it.
    case dropped(TransportDrop)

    /// The interfaces in use or their addresses have changed. The names are sorted.
    case interfacesChanged([String])

    /// The machine's connected network interfaces, reported at the start, and after a carrier was
    /// lost or an address or a default route changed.
    case cardsChanged([InterfaceReport])
    /// The machine is on another network, because a gateway's link-layer address changed.
    case networkChanged

    /// These interfaces are unused because there are more than `TransportLimits.interfaces`. Those
    /// most likely to reach peers come first. Empty once all are in use.
    case interfacesLeftOut([String])

    /// These configured interfaces do not exist or are down. Empty once all are up.
    case interfacesMissing([String])
}
