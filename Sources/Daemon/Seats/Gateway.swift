package import BylineClient
internal import Foundation
internal import Languages
package import LocalAPI
package import Logging
internal import NIOCore
internal import NIOPosix
internal import NIOSSL
internal import ServiceLifecycle
internal import Synchronization

/// The process through which guests' browsers reach their seats. The host's daemon starts it, and
/// passes the administrator's requests to its Unix socket.
package final class Gateway: Service {
    private let settings: GatewaySettings
    private let home: HomeLocation
    private let files: SeatFiles
    private let address: ListenAddress
    private let table: SeatTable
    private let guests: GuestRoutes
    /// Nil behind a reverse proxy.
    private let certificate: Mutex<GatewayCertificate?>
    private let logger: Logger
    private let eventLoop = MultiThreadedEventLoopGroup.singleton.next()

    /// Reads the gateway's files in the host's home.
    package init(
        of home: HomeLocation, allowing origins: [WebOrigin],
        interfaces: [String], logger: Logger
    ) throws {
        self.home = home
        files = SeatFiles(of: home)
        guard let settings = try files.read(GatewaySettings.self, at: files.settings),
            let listen = settings.listen, let url = settings.url
        else { throw SeatHost.disabled }
        let isPlain = settings.plainHTTP == true
        self.settings = settings
        self.logger = logger
        address = try ListenAddress(listen)
        certificate = Mutex(isPlain ? nil : try GatewayCertificate(for: settings, in: files))
        table = try SeatTable(of: home, interfaces: interfaces, logger: logger)
        guests = GuestRoutes(
            table: table, clients: ClientLimits(), url: url,
            origins: Set(origins.map(\.description)), isBehindProxy: isPlain)
    }

    /// Serves until graceful shutdown, and then stops the seats' daemons.
    package func run() async throws {
        let (listening, settle) = AsyncStream<Void>.makeStream()
        let control = LocalServer(
            socketPath: files.socket, board: Board(ports: []), routes: controlRoutes,
            logger: logger,
            eventLoop: eventLoop)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.serveGuests { settle.finish() } }
            group.addTask {
                // Whoever reaches the socket may conclude that guests are served.
                for await _ in listening {}
                try Task.checkCancellation()
                try await control.run()
            }
            group.addTask {
                try await self.maintain()
                await self.table.stopAll()
            }
            for try await _ in group {}
        }
    }

    private func serveGuests(onListening: () -> Void) async throws {
        // The room above the limit is for connections that are being refused.
        let listener = Listener(
            serving: guests.all, behind: guests, capacity: SeatLimits.connections + 16,
            requestTime: SeatLimits.requestTime, logger: logger, eventLoop: eventLoop
        ) { try self.accept($0) }
        do {
            try await listener.run { bootstrap in
                let channel = try await bootstrap.childChannelOption(
                    .tcpOption(.init(rawValue: TCP_USER_TIMEOUT)),
                    value: SeatLimits.unacknowledgedMilliseconds
                ).bind(to: address.socket).get()
                onListening()
                return [channel]
            }
        } catch let error as IOError {
            let cause = String(cString: strerror(error.errnoCode))
            throw Obstacle(
                "the gateway cannot listen at \(address): \(cause); choose another address "
                    + "with `byline seats enable --listen`")
        }
    }

    private func accept(_ channel: any Channel) throws {
        let client = guests.isBehindProxy ? nil : channel.remoteAddress?.ipAddress ?? ""
        guard guests.clients.open(from: client) else { throw ChannelError.ioOnClosedChannel }
        channel.closeFuture.whenComplete { [guests] _ in guests.clients.close(from: client) }
        guard let context = certificate.withLock({ $0?.context }) else { return }
        try channel.pipeline.syncOperations.addHandlers(
            PlainRedirect(to: guests.url), NIOSSLServerHandler(context: context))
    }

    /// Stops unneeded daemons and follows the certificate, until graceful shutdown.
    private func maintain() async throws {
        var lastCheck = ContinuousClock.now
        let pause = { @Sendable in try await Task.sleep(for: SeatLimits.tick) }
        while (try? await cancelWhenGracefulShutdown(pause)) != nil {
            await table.stopUnneeded()
            guard let old = certificate.withLock({ $0 }),
                .now - lastCheck > SeatLimits.certificateCheck
            else { continue }
            lastCheck = .now
            do {
                let new = try GatewayCertificate(for: settings, in: files)
                certificate.withLock { $0 = new }
            } catch  where old.expires > Date() {
                logger.warning("\(error)")
            }
        }
    }

    // MARK: The administrator's requests

    private var controlRoutes: [Route] {
        [
            Route(.seats) { _, _ in try await self.list() },
            Route(.alertGuest) { _, request in
                try await self.table.deliver(request.alert, to: request.member)
                return EmptyResult()
            },
            route(.addSeat) { try await self.link(to: self.table.add($0)) },
            route(.linkSeat) { try await self.link(to: self.table.revoke($0.name)) },
            route(.removeSeat) { request in
                try await self.table.remove(request.name)
                return try await self.list()
            },
        ]
    }

    private func route<Body, Answer: Encodable>(
        _ operation: APIOperation<Body, Answer>,
        _ body: @escaping @Sendable (Body) async throws -> Answer
    ) -> Route {
        Route(operation) { [home] _, request in
            Language.current = home.language
            do {
                return try await body(request)
            } catch {
                throw APIError(passing: error)
            }
        }
    }

    private func list() async throws -> SeatList {
        let seats = try await table.list()
        let warnings = warnings(try await table.host.view())
        return SeatList {
            $0.warnings = warnings
            $0.enabled = true
            $0.url = settings.url
            $0.listen = settings.listen
            $0.seats = seats
            $0.fingerprint = certificate.withLock { $0?.fingerprint }
            $0.pid = getpid()
        }
    }

    private func warnings(_ view: HostWatch.View) -> [String] {
        let addresses = ((try? System.enumerateDevices()) ?? []).compactMap(\.address?.ipAddress)
        let folder = view.status.protection.flatMap {
            $0.isAboutFolders ? "guests are not protected: " + $0.text : nil
        }
        let expiry = certificate.withLock { $0?.expires }.flatMap {
            settings.expiryWarning(expires: $0, at: Date())
        }
        return [
            settings.addressWarning(own: addresses), settings.certificateWarning, expiry, folder,
        ]
        .compactMap(\.self)
    }

    private func link(to seat: SeatRegistry.Seat) async throws -> SeatLink {
        let view = try await table.host.view(isFresh: true)
        guard view.includes(seat.member) else {
            throw APIError(.failed) {
                $0.t(
                    "{name} is no longer a member. Remove the guest account, and add it again.",
                    ["name": seat.name])
            }
        }
        var link = try table.store.link(to: seat, at: guests.url, for: SeatLimits.linkLifetime)
        link.fingerprint = certificate.withLock { $0?.fingerprint }
        link.warnings = warnings(view)
        return link
    }
}

extension APIError {
    /// Passes on a daemon's refusal, or describes another error.
    init(passing error: any Error) {
        switch error {
        case let error as APIError: self = error
        case ClientError.api(_, let error): self = error
        default: self.init(.failed, "\(error)")
        }
    }
}
