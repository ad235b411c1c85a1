/// A reason why the transport dropped a connection, frame or datagram. Each reason is counted.
public enum TransportDrop: String, CaseIterable, Hashable, Sendable {
    /// An inbound handshake failed: the peer did not use TLS 1.3, prove an Ed25519 key or offer
    /// `byline/1`, or it timed out.
    case handshakeFailed
    /// An inbound connection exceeded `TransportLimits.inboundHandshakes`, or its host exceeded the
    /// rate limit for non-members. That connection was closed, or one from the host with the most.
    case tooManyHandshakes
    /// A stranger's link exceeded `NewsroomLimits.strangersLinks`. That link was closed, or one
    /// from the host with the most.
    case tooManyStrangers
    /// A member exceeded `TransportLimits.linksPerMember`. Its oldest link was closed.
    case tooManyLinksOfMember
    /// A peer announced a frame above `NewsroomLimits.frameBytes`; its link was closed.
    case oversizedFrame
    /// A peer sent an empty frame; its link was closed.
    case emptyFrame
    /// A received datagram exceeded `NewsroomLimits.datagramBytes`.
    case oversizedDatagram
    /// A link had more than `TransportLimits.unsentBytesPerLink` to send; it was closed.
    case slowReader
    /// This node tried to send a frame that was empty or exceeded `NewsroomLimits.frameBytes`.
    case unsendableFrame
    /// This node tried to multicast more than `NewsroomLimits.datagramBytes`.
    case unsendableDatagram
    /// This node tried to send a frame on a link that is not up.
    case unknownLink
    /// The kernel rejected a datagram on one interface.
    case datagramUnsent
}
