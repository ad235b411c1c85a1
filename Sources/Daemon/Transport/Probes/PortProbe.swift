internal import Glibc
internal import NIOCore
public import NewsroomValues

/// Tests whether a daemon's ports can be reached, without privileges. It opens a TCP connection and
/// closes it again, and sends empty datagrams to the UDP port of the multicast group.
public struct PortProbe: Hashable, Sendable {
    /// The response to one protocol.
    public enum Outcome: Hashable, Sendable {
        /// The connection was accepted.
        case open
        /// The host answered that nothing listens. A daemon receives only multicast on its UDP
        /// port, so for UDP this shows that no firewall drops the port.
        case refused
        /// A firewall rejected the packet, or the host does not answer on its link.
        case unreachable
        /// This machine's firewall or routing table does not let the packet leave.
        case forbidden
        case silent

        fileprivate init(errorCode: CInt) {
            switch errorCode {
            case 0: self = .open
            case ECONNREFUSED: self = .refused
            case EPERM: self = .forbidden
            case EINPROGRESS, EAGAIN, ETIMEDOUT: self = .silent
            default: self = .unreachable
            }
        }
    }

    /// The outcome for the daemon's TCP port.
    public var tcp = Outcome.silent
    /// The outcome for the UDP port of the multicast group.
    public var udp = Outcome.silent

    /// Probes all endpoints at once, and blocks for at most `time`. The result leaves out host
    /// names, and endpoints for which no socket is available.
    public static func probe(_ endpoints: Set<Endpoint>, for time: Duration) -> [Endpoint: Self] {
        let targets = endpoints.compactMap { try? Target($0) }
        let deadline = ContinuousClock.now + time
        var nextDatagram = ContinuousClock.now
        while .now < deadline {
            if .now >= nextDatagram {
                nextDatagram = .now + ProbeLimits.datagramInterval
                for target in targets { target.sendDatagram() }
            }
            var requests = targets.flatMap(\.requests)
            guard !requests.isEmpty else { break }
            requests.poll(until: min(nextDatagram, deadline))
            let ready = Set(requests.filter { $0.revents != 0 }.map(\.fd))
            for target in targets { target.collect(ready) }
        }
        return Dictionary(uniqueKeysWithValues: targets.map { ($0.endpoint, $0.result) })
    }

    private final class Target {
        let endpoint: Endpoint
        private(set) var result = PortProbe()
        private let stream: Descriptor
        private let datagrams: Descriptor
        private var isPending = (tcp: true, udp: true)

        init?(_ endpoint: Endpoint) throws(TransportError) {
            let group = Endpoint(host: endpoint.host, port: TransportConfiguration.usualPort)
            guard let tcp = try endpoint.literalAddress(), let udp = try group.literalAddress()
            else { return nil }
            self.endpoint = endpoint
            stream = try Descriptor(SOCK_STREAM, for: tcp)
            datagrams = try Descriptor(SOCK_DGRAM, for: udp)
            func connect(_ number: CInt, to address: SocketAddress) -> Outcome {
                let status = address.withSockAddr { Glibc.connect(number, $0, socklen_t($1)) }
                return Outcome(errorCode: status == 0 ? 0 : errno)
            }
            result.tcp = connect(stream.number, to: tcp)
            isPending.tcp = result.tcp == .silent
            if connect(datagrams.number, to: udp) != .open { finishDatagrams(.unreachable) }
        }

        var requests: [pollfd] {
            (isPending.tcp ? [pollfd(fd: stream.number, events: Int16(POLLOUT), revents: 0)] : [])
                + (isPending.udp ? [pollfd(fd: datagrams.number, events: 0, revents: 0)] : [])
        }

        func sendDatagram() {
            guard isPending.udp, send(datagrams.number, "", 0, 0) < 0 else { return }
            finishDatagrams(Outcome(errorCode: errno))
        }

        func collect(_ ready: Set<CInt>) {
            if ready.contains(stream.number) {
                result.tcp = Self.outcome(of: stream.number)
                isPending.tcp = false
            }
            if ready.contains(datagrams.number) {
                finishDatagrams(Self.outcome(of: datagrams.number))
            }
        }

        private func finishDatagrams(_ outcome: Outcome) {
            result.udp = outcome
            isPending.udp = false
        }

        private static func outcome(of socket: CInt) -> Outcome {
            var code = CInt(0)
            var size = socklen_t(MemoryLayout<CInt>.size)
            getsockopt(socket, SOL_SOCKET, SO_ERROR, &code, &size)
            return Outcome(errorCode: code)
        }
    }
}
