internal import Glibc
internal import Logging
internal import NIOCore
internal import NewsroomValues

/// Runs multicast on every usable interface, and adapts as interfaces appear, disappear and change
/// address.
///
/// A failure on one path does not affect the others. It is logged once, and again only if it
/// changes.
final class Multicast {
    private struct Member {
        let socket: MulticastSocket
        let channel: EventLoopFuture<any Channel>
    }

    private let configuration: TransportConfiguration
    private let eventLoop: any EventLoop
    private let sink: EventSink
    private let logger: Logger
    private let interfacesChanged: ([NetworkInterface]) -> Void
    private var members: [MulticastPath: Member] = [:]
    private var failures: [MulticastPath: TransportError] = [:]
    private var known: [NetworkInterface] = []
    private var location: NetworkLocation?
    private var gateways = GatewayWatch()
    /// The names of the interfaces that exceed the limit and are not used.
    private var leftOut: [String] = []
    /// The names of the configured interfaces that are not up.
    private var missing: [String] = []
    private var scans: RepeatedTask?
    private var reports: RepeatedTask?
    /// The scan that is scheduled after a kernel notification.
    private var nextScan: Scheduled<Void>?
    /// The channel for kernel notifications, or nil while it is not open.
    private var changes: EventLoopFuture<any Channel>?

    /// Creates the multicast component without starting it.
    ///
    /// - Parameter interfacesChanged: receives the interfaces in use whenever they change.
    init(
        configuration: TransportConfiguration, eventLoop: any EventLoop, sink: EventSink,
        logger: Logger, interfacesChanged: @escaping ([NetworkInterface]) -> Void
    ) {
        self.interfacesChanged = interfacesChanged
        self.configuration = configuration
        self.eventLoop = eventLoop
        self.sink = sink
        self.logger = logger
    }

    /// Joins the group on the current interfaces, and starts monitoring them.
    func start() {
        listenForChanges()
        rescan()
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        let period = TransportLimits.interfaceScanPeriod
        scans = eventLoop.scheduleRepeatedTask(initialDelay: period, delay: period) { _ in
            bound.value.listenForChanges()
            bound.value.rescan()
        }
        reports = eventLoop.scheduleRepeatedTask(
            initialDelay: TransportLimits.membershipReportPeriod,
            delay: TransportLimits.membershipReportPeriod
        ) { _ in bound.value.repeatMembershipReports() }
    }

    /// Keeps a snooping switch forwarding the groups, even if a firewall drops its queries.
    private func repeatMembershipReports() {
        for (path, member) in members {
            do {
                try member.socket.repeatMembershipReport()
            } catch {
                // Close the socket, which may no longer receive. The next interface scan opens a
                // new one.
                logger.debug("cannot report the multicast membership, \(path): \(error)")
                members[path] = nil
                _ = Self.close(member.channel)
            }
        }
    }

    /// Subscribes to kernel notifications. They are coalesced, because plugging in one cable causes
    /// about six.
    private func listenForChanges() {
        guard changes == nil else { return }
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        do {
            let changes = try NetworkChanges.listen(on: eventLoop) { [eventLoop] in
                guard bound.value.nextScan == nil else { return }
                let pause = TransportLimits.interfaceScanDelay
                bound.value.nextScan = eventLoop.scheduleTask(in: pause) {
                    bound.value.nextScan = nil
                    bound.value.rescan()
                }
            }
            self.changes = changes
            changes.flatMap(\.closeFuture).whenComplete { _ in bound.value.changes = nil }
        } catch {
            logger.debug("cannot subscribe to network change notifications: \(error)")
        }
    }

    /// Sends a datagram on every sending path. An oversized datagram is dropped and counted.
    func send(_ bytes: [UInt8]) {
        guard bytes.count <= NewsroomLimits.datagramBytes else {
            return sink.drop(.unsendableDatagram)
        }
        for member in members.values where member.socket.path.isSending {
            let before = member.socket.lastSendError
            if member.socket.send(bytes) {
                sink.count { $0.multicastSent.count(bytes: bytes.count) }
            } else {
                sink.drop(.datagramUnsent)
            }
            let now = member.socket.lastSendError
            if now != before { logger.debug("multicast, \(member.socket.path): errno \(now)") }
        }
    }

    /// Leaves the group on all interfaces. Each future completes when its socket has closed.
    func stop() -> [EventLoopFuture<Void>] {
        scans?.cancel()
        scans = nil
        reports?.cancel()
        nextScan?.cancel()
        let leaving = members.values.map(\.channel) + [changes].compactMap(\.self)
        members = [:]
        return leaving.map(Self.close)
    }

    /// Scans the interfaces and their gateways, and reports any changes.
    func rescan() {
        guard scans != nil || location == nil else { return }
        let scanned: [NetworkInterface]
        do {
            scanned = try NetworkInterface.scan()
        } catch {
            return logger.warning(
                "cannot list the network interfaces, keeping the previous list: \(error)")
        }
        let all = NetworkInterface.usable(of: scanned, wanted: configuration.interfaces)
        let usable = Array(all.prefix(TransportLimits.interfaces))
        let unused = all.dropFirst(TransportLimits.interfaces).map(\.name)
        if unused != leftOut {
            leftOut = unused
            sink.emit(.interfacesLeftOut(unused))
        }
        let absent = configuration.interfaces.filter { label in
            !all.contains { $0.name == NetworkInterface.name(ofLabel: label) }
        }
        if absent != missing {
            missing = absent
            sink.emit(.interfacesMissing(absent))
        }
        if configuration.multicastEnabled { use(MulticastPath.paths(on: usable)) }
        if usable != known {
            known = usable
            interfacesChanged(usable)
            sink.emit(.interfacesChanged(usable.map(\.name).sorted()))
        }
        let now = NetworkLocation(of: scanned)
        if exchange(&location, with: now) != now {
            // Report a move only once, although the new gateway's address is resolved later.
            gateways = GatewayWatch()
            sink.emit(.cardsChanged(now.reports(of: usable)))
        }
        if gateways.detectsChange(on: usable) { sink.emit(.networkChanged) }
    }

    private func use(_ paths: Set<MulticastPath>) {
        for (path, member) in members where !paths.contains(path) {
            members[path] = nil
            _ = Self.close(member.channel)
        }
        failures = failures.filter { paths.contains($0.key) }
        for path in paths where members[path] == nil {
            do {
                try join(path)
                failures[path] = nil
            } catch {
                if failures[path] != error { logger.debug("no multicast, \(path): \(error)") }
                failures[path] = error
            }
        }
    }

    private func join(_ path: MulticastPath) throws(TransportError) {
        let socket = try MulticastSocket(path: path, port: configuration.multicastPort)
        let forget = { [weak self, weak socket] in
            guard let self, members[path]?.socket === socket else { return }
            members[path] = nil
        }
        let handler = MulticastHandler(sink: sink, closed: forget)
        let channel = try socket.read(on: eventLoop, handler: handler)
        members[path] = Member(socket: socket, channel: channel)
        channel.assumeIsolated().whenFailure { _ in forget() }
    }

    private static func close(_ channel: EventLoopFuture<any Channel>) -> EventLoopFuture<Void> {
        channel.flatMap { channel in
            channel.close(promise: nil)
            return channel.closeFuture
        }
    }
}
