internal import CAvahi
internal import Logging

/// The mDNS backend that runs libavahi-core in this process, for machines without avahi-daemon. It
/// shares port 5353 with the host's other responders.
final class EmbeddedBackend {
    private struct Session {
        let number: Int
        let browser: Browser
        let host: HostRecords
        let publication: Publication
    }

    private unowned let coordinator: Coordinator
    private var server: OpaquePointer?
    private var session: Session?
    private var retry: PollTimer?
    private var renaming: PollTimer?
    private var retryDelay = RetryDelay(longest: DiscoveryLimits.longestReconnect)

    init(_ coordinator: Coordinator) {
        self.coordinator = coordinator
    }

    var browser: Browser? { session?.browser }

    func start() {
        AvahiCoreLog.use(coordinator.settings.logger)
        open()
    }

    func stop() {
        retry = nil
        renaming = nil
        session?.browser.close()
        session?.publication.close()
        session?.host.close()
        session = nil
        if let server {
            avahi_server_free(server)
            EntryGroupFree.unregister(server: server)
        }
        server = nil
    }

    private func open() {
        var config = AvahiServerConfig()
        avahi_server_config_init(&config)
        defer { avahi_server_config_free(&config) }
        // This name is never published. HostRecords publishes the real one.
        config.host_name = avahi_strdup("byline")
        config.publish_hinfo = 0
        config.publish_workstation = 0
        config.publish_domain = 0
        config.publish_addresses = 0
        config.disallow_other_stacks = 0
        for interface in coordinator.settings.interfaces.sorted() {
            config.allow_interfaces = avahi_string_list_add(config.allow_interfaces, interface)
        }
        var code: CInt = 0
        let opened = AvahiCoreLog.whileOpening {
            avahi_server_new(
                coordinator.loop.api, &config,
                { server, state, context in
                    guard let server, let context else { return }
                    let backend = Unmanaged<EmbeddedBackend>.fromOpaque(context)
                        .takeUnretainedValue()
                    // The first calls come from within avahi_server_new, which may still fail.
                    guard backend.server == server else { return }
                    // The server publishes no records of its own, so the other states are
                    // irrelevant.
                    if state == AVAHI_SERVER_FAILURE {
                        backend.fail("the embedded mDNS responder failed")
                    }
                }, Unmanaged.passUnretained(self).toOpaque(), &code)
        }
        guard let opened else {
            return fail("cannot open the embedded mDNS responder: \(avahiText(code))")
        }
        EntryGroupFree.register(server: opened)
        server = opened
        openSession(on: opened)
    }

    private func openSession(on server: OpaquePointer) {
        let calls = AvahiCalls(server: server)
        let number = coordinator.nextSession(.embedded)
        let browser = Browser(session: number, calls, coordinator) { [unowned self] in
            fail("the embedded mDNS responder stopped browsing: \(calls.lastError())")
        }
        let host = HostRecords(on: server, coordinator) { [unowned self] in renameLater() }
        // The server already restricts itself to the allowed interfaces.
        session = Session(
            number: number, browser: browser, host: host,
            publication: Publication(calls, interfaces: [], coordinator))
        publish()
        coordinator.backendStarted(.embedded)
    }

    private func publish() {
        guard let session else { return }
        session.host.publish()
        session.publication.host = session.host.host
        session.publication.publish()
    }

    /// Schedules a change of host name. It is called from the entry groups' callbacks, so the
    /// groups are freed later.
    private func renameLater() {
        coordinator.settings.logger.info("another machine has our host name; taking the next one")
        renaming = PollTimer(coordinator.loop, after: .zero) { [unowned self] in
            session?.host.rename()
            publish()
        }
    }

    /// Reports a failure and schedules a restart. It may be called from the server's callbacks, so
    /// the server is freed later.
    private func fail(_ reason: String) {
        coordinator.backendUnavailable(.embedded, reason)
        retry = PollTimer(coordinator.loop, after: retryDelay.next()) { [unowned self] in
            let ended = session?.number
            stop()
            if let ended { coordinator.expireSightingsLater(ended) }
            open()
        }
    }
}
