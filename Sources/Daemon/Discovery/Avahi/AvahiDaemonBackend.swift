internal import CAvahi

/// The mDNS backend that uses the system's avahi-daemon. An Avahi client is unusable once it loses
/// D-Bus or the daemon, so the backend creates new clients until one connects.
final class AvahiDaemonBackend {
    private struct Session {
        let number: Int
        let browser: Browser
        let publication: Publication
    }

    private unowned let coordinator: Coordinator
    private var client: OpaquePointer?
    private var session: Session?
    private var retry: PollTimer?
    private var retryDelay = RetryDelay(longest: DiscoveryLimits.longestReconnect)

    init(_ coordinator: Coordinator) {
        self.coordinator = coordinator
    }

    /// Withdraws the service and frees everything. No reports follow.
    func stop() {
        retry = nil
        session?.browser.close()
        // Withdraw before freeing the client, which disconnects first. Otherwise the goodbye is
        // sent only when avahi-daemon notices the disconnect.
        session?.publication.close()
        session = nil
        if let client { avahi_client_free(client) }
        client = nil
    }

    /// Starts browsing and announcing. The first report may arrive before this returns.
    var browser: Browser? { session?.browser }

    func start() {
        var code: CInt = 0
        // With NO_FAIL, the client waits for avahi-daemon as long as D-Bus is available.
        let opened = avahi_client_new(
            coordinator.loop.api, AVAHI_CLIENT_NO_FAIL,
            { client, state, context in
                guard let client, let context else { return }
                let backend = Unmanaged<AvahiDaemonBackend>.fromOpaque(context)
                    .takeUnretainedValue()
                // The first call comes from within avahi_client_new, which may still fail.
                guard backend.client == client else { return }
                backend.changed(to: state)
            }, Unmanaged.passUnretained(self).toOpaque(), &code)
        guard let opened else {
            return fail("cannot reach avahi-daemon over D-Bus: \(avahiText(code))")
        }
        client = opened
        changed(to: avahi_client_get_state(opened))
    }

    private func changed(to state: AvahiClientState) {
        switch state {
        case AVAHI_CLIENT_S_RUNNING:
            open()
            if let session, !session.publication.isPublished { session.publication.publish() }
        case AVAHI_CLIENT_S_REGISTERING:
            // The host name has changed, and our SRV record contains it. There is no need to wait
            // for RUNNING: if the name collides, the state changes again.
            open()
            session?.publication.publish()
        case AVAHI_CLIENT_S_COLLISION:
            // avahi-daemon picks another host name by itself.
            open()
            session?.publication.withdraw()
        case AVAHI_CLIENT_CONNECTING:
            coordinator.backendUnavailable(.avahi, "avahi-daemon is not running")
        default:
            let reason = client.map { avahiText(avahi_client_errno($0)) } ?? "no client"
            fail("lost the connection to avahi-daemon: \(reason)")
        }
    }

    private func open() {
        guard session == nil, let client else { return }
        let calls = AvahiCalls(client: client)
        let number = coordinator.nextSession(.avahi)
        let browser = Browser(session: number, calls, coordinator) { [unowned self] in
            fail("avahi-daemon stopped browsing: \(calls.lastError())")
        }
        session = Session(
            number: number, browser: browser,
            publication: Publication(
                calls, interfaces: coordinator.settings.interfaces, coordinator))
        retryDelay.reset()
        coordinator.backendStarted(.avahi)
    }

    /// Reports a failure and schedules a restart. It is called from the client's callbacks, so the
    /// client is freed later.
    private func fail(_ reason: String) {
        coordinator.backendUnavailable(.avahi, reason)
        retry = PollTimer(coordinator.loop, after: retryDelay.next()) { [unowned self] in
            let ended = session?.number
            stop()
            if let ended { coordinator.expireSightingsLater(ended) }
            start()
        }
    }
}
