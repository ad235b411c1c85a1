internal import BylineClient
internal import Foundation
internal import Languages
internal import LocalAPI
internal import Logging
internal import SystemAccess
internal import Vocabulary

/// Adds and removes seats, and decides when their daemons run.
actor SeatTable {
    nonisolated let store: SeatStore
    nonisolated let host: HostWatch
    private let files: SeatFiles
    /// The host's network interfaces, as options of `bylined`.
    private let interfaces: [String]
    private let logger: Logger
    private var daemons: [String: SeatDaemon] = [:]
    /// The names, in lower case, that are being added or removed.
    private var changing: Set<String> = []

    init(of home: HomeLocation, interfaces: [String], logger: Logger) throws(Obstacle) {
        files = SeatFiles(of: home)
        store = try SeatStore(files)
        host = HostWatch(home)
        self.interfaces = interfaces.flatMap { ["--interface", $0] }
        self.logger = logger
    }

    // MARK: Guests

    /// Returns the seat of a token, if it may be used now.
    func admit(_ token: String?) async throws -> (SeatRegistry.Seat, HostWatch.View) {
        let view = try await host.view()
        let seat = try store.seat(of: token)
        guard view.includes(seat.member) else {
            throw APIError(.unauthorized) {
                $0.t("Your guest account has been removed from the newsroom.")
            }
        }
        guard !view.status.cutOff else {
            throw APIError(.unavailable) {
                $0.t(
                    "The machine that hosts your guest account is offline, so a colleague may be "
                        + "editing too. Wait until it is back.")
            }
        }
        return (seat, view)
    }

    /// Begins a request of a token's seat. The caller must end it at the returned daemon.
    func begin(_ token: String?) async throws -> (SeatDaemon, DaemonClient) {
        let (seat, view) = try await admit(token)
        let daemon = try daemon(of: seat)
        let client = try await daemon.begin(with: arguments(view))
        do {
            // It may have been revoked before the request was counted.
            _ = try store.seat(of: token)
        } catch {
            await daemon.end()
            throw error
        }
        return (daemon, client)
    }

    /// Ends one browser's token and its streams. The guest's other browsers connect again.
    func signOut(_ token: String?) async throws {
        let seat = try store.seat(of: token)
        try store.change { $0.signOut(token ?? "", at: Date()) }
        await daemons[seat.member]?.disconnect()
    }

    func deliver(_ alert: FileAlert, to member: String) async throws {
        var alert = alert
        if let seat = store.registry.seats.first(where: { $0.member == member }) {
            let language = try files.home(of: seat.directory).language
            alert.editorText = alert.translations.take()?[language.code] ?? alert.editorText
        }
        let event = Event(alert.event, alert.text, of: alert.article) {
            $0.at = Timestamp(Date())
            $0.editorText = alert.editorText
        }
        try store.change { $0.add(event, for: member) }
        await daemons[member]?.show(alert)
    }

    /// Stops the daemons that are not needed. A seat hears its host whatever the network does, so
    /// it would take the colleagues for gone while the host is cut off.
    func stopUnneeded() async {
        var running: [(SeatRegistry.Seat, SeatDaemon)] = []
        for seat in store.registry.seats where !changing.contains(seat.name.lowercased()) {
            if let daemon = daemons[seat.member], await daemon.isRunning {
                running.append((seat, daemon))
            }
        }
        guard !running.isEmpty else { return }
        let view = try? await host.view()
        await withDiscardingTaskGroup { group in
            for (seat, daemon) in running {
                let isUsable = view.map { $0.includes(seat.member) && !$0.status.cutOff } ?? true
                group.addTask { if await daemon.isUnneeded() || !isUsable { await daemon.stop() } }
            }
        }
    }

    func stopAll() async {
        await withDiscardingTaskGroup { [daemons] group in
            for daemon in daemons.values { group.addTask { await daemon.stop() } }
        }
    }

    // MARK: Administration

    func list() async throws -> [SeatList.Seat] {
        let view = try await host.view(isFresh: true)
        var list: [SeatList.Seat] = []
        for seat in store.registry.seats {
            let isRunning = await daemons[seat.member]?.isRunning == true
            let state: SeatList.Seat.State =
                !view.includes(seat.member) ? .removed : isRunning ? .active : .asleep
            list.append(seat.listed(as: state, at: Date()))
        }
        return list
    }

    /// Lets a new seat join the newsroom.
    func add(_ request: AddSeatRequest) async throws -> SeatRegistry.Seat {
        let name = request.name.cleanedAsName.normalFormC
        do {
            _ = try Text(name, limit: VocabularyLimits.nameBytes)
        } catch {
            throw APIError.badRequest("the guest's name \(error)", field: "name")
        }
        // An admin may have removed her from the newsroom.
        if let old = store.registry.seat(called: name),
            try await !host.view(isFresh: true).includes(old.member)
        {
            try await remove(name)
        }
        guard store.registry.seat(called: name) == nil, !changing.contains(name.lowercased()) else {
            throw APIError(.failed) {
                $0.t(
                    "{name} already has a guest account. Make a new link for it, or choose another "
                        + "name.",
                    ["name": name])
            }
        }
        guard store.registry.seats.count + changing.count < SeatLimits.seats else {
            throw APIError(.limit) {
                $0.t(
                    "This machine already hosts {limit} guest accounts. Remove one, or use another "
                        + "machine.",
                    ["limit": "\(SeatLimits.seats)"])
            }
        }
        changing.insert(name.lowercased())
        defer { changing.remove(name.lowercased()) }
        let directory = BoardKeys.secret(bytes: 4)
        let home = try files.home(of: directory)
        do {
            let member = try await join(as: name, with: request.code, at: home)
            let seat = SeatRegistry.Seat(name: name, member: member, directory: directory)
            try store.change { $0.seats.append(seat) }
            return seat
        } catch {
            try? home.directory.removeTree()
            throw error
        }
    }

    /// Ends a seat's links, tokens and streams.
    func revoke(_ name: String) async throws -> SeatRegistry.Seat {
        let registry = store.registry
        guard let seat = registry.seat(called: name.normalFormC) else {
            throw APIError(
                .noEditor,
                "this machine has no guest account for \"\(name.prefix(64))\"; see "
                    + "`byline seats list`"
            )
        }
        try store.change { $0.revoke(seat.member) }
        await daemons[seat.member]?.disconnect()
        return seat
    }

    /// Removes a seat from the newsroom, and then deletes its home.
    func remove(_ name: String) async throws {
        let seat = try await revoke(name)
        changing.insert(seat.name.lowercased())
        defer { changing.remove(seat.name.lowercased()) }
        let daemon = try daemon(of: seat)
        let view = try await host.view(isFresh: true)
        if view.includes(seat.member) { try await endMembership(of: seat, daemon, view) }
        await daemon.stop()
        try store.change { $0.seats.removeAll { $0.member == seat.member } }
        daemons[seat.member] = nil
        try? files.home(of: seat.directory).directory.removeTree()
    }

    private func join(as name: String, with code: String?, at home: HomeLocation) async throws
        -> String
    {
        let view = try await host.view(isFresh: true)
        guard code != nil || view.isAdmin else {
            throw APIError.forbidden(
                "only an admin can add a guest without an invite code; ask one for a code, and run "
                    + "`byline seats add --with-code`")
        }
        let invite = InviteRequest(expiresSeconds: UInt64(2 * SeatLimits.startSeconds))
        let code = if let code { code } else { try await host.client.invite(invite).code }
        let command = [
            "join", "--name=" + name, "--device", "browser", "--host", view.status.identity.member,
            "--seconds", "\(SeatLimits.startSeconds)",
        ]
        let joined: Membership = try await Child.answer(
            ["--home", home.state] + arguments(view) + command, input: code)
        return joined.member
    }

    /// An admin's daemon removes the seat. Under any other host, the seat leaves by itself.
    private func endMembership(
        of seat: SeatRegistry.Seat, _ daemon: SeatDaemon, _ view: HostWatch.View
    ) async throws {
        guard !view.isAdmin else {
            let request = RemoveRequest(member: seat.member, confirmed: true)
            return _ = try await host.client.change(.remove, request)
        }
        let client = try await daemon.begin(with: arguments(view))
        await daemon.end()
        // An earlier attempt may have left already.
        _ = try? await client.change(.leave, LeaveRequest(confirmed: true))
        let end = ContinuousClock.now + SeatLimits.stopTime
        while try await host.view(isFresh: true).includes(seat.member) {
            guard .now < end else {
                throw APIError(
                    .failed,
                    "\(seat.name) is signed out, but still a member; try again, or ask an admin to "
                        + "run `byline remove`")
            }
            try await Task.sleep(for: SeatLimits.startPause)
        }
    }

    private func daemon(of seat: SeatRegistry.Seat) throws(Obstacle) -> SeatDaemon {
        if let daemon = daemons[seat.member] { return daemon }
        let daemon = SeatDaemon(
            of: seat.name, at: try files.home(of: seat.directory), logger: logger)
        daemons[seat.member] = daemon
        return daemon
    }

    /// A seat has no fixed port, announces nothing by mDNS, and dials its host.
    private func arguments(_ view: HostWatch.View) -> [String] {
        interfaces + [
            "--port", "0", "--discovery", "off", "--peer", "127.0.0.1:\(view.status.port)",
        ]
    }
}

extension HostWatch.View {
    fileprivate var isAdmin: Bool { members.contains { $0.isSelf && $0.role == "admin" } }
}
