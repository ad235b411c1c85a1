internal import CAvahi
internal import Logging

/// Browses for `_byline._tcp` in one session with a backend, and resolves the services that it
/// finds.
final class Browser {
    private let session: Int
    private let calls: AvahiCalls
    private unowned let coordinator: Coordinator
    private let failed: () -> Void
    private var browser: OpaquePointer?
    private var failing: PollTimer?
    private var resolutions: [SightingKey: Resolution] = [:]

    /// Starts browsing. `failed` is called if Avahi reports a failure, after which the session is
    /// unusable.
    init(
        session: Int, _ calls: AvahiCalls, _ coordinator: Coordinator,
        failed: @escaping () -> Void
    ) {
        self.session = session
        self.calls = calls
        self.coordinator = coordinator
        self.failed = failed
        browser = calls.openBrowser(
            { _, interface, family, event, name, _, _, _, context in
                guard let context else { return }
                let browser = Unmanaged<Browser>.fromOpaque(context).takeUnretainedValue()
                let name = name.flatMap { String(validatingCString: $0) }
                browser.browsed(event, interface: interface, family: family, name: name)
            }, Unmanaged.passUnretained(self).toOpaque())
        // Defer the failure, because the owner has not stored this browser yet.
        if browser == nil { failing = PollTimer(coordinator.loop, after: .zero, failed) }
    }

    /// Frees the browser and all resolvers. No reports follow.
    func close() {
        failing = nil
        for resolution in resolutions.values { resolution.close() }
        resolutions = [:]
        if let browser { calls.closeBrowser(browser) }
        browser = nil
    }

    /// Pauses the resolutions of skipped services, and resumes the others.
    func updateResolutions() {
        for resolution in resolutions.values { resolution.update() }
    }

    private func browsed(
        _ event: AvahiBrowserEvent, interface: Int32, family: Int32, name: String?
    ) {
        if event == AVAHI_BROWSER_FAILURE { return failed() }
        guard let name else { return }
        let key = SightingKey(
            session: session, interface: interface, family: family, name: name)
        if event == AVAHI_BROWSER_NEW {
            appeared(key)
        } else if event == AVAHI_BROWSER_REMOVE, let gone = resolutions.removeValue(forKey: key) {
            gone.close()
            coordinator.removeSighting(key)
        }
    }

    private func appeared(_ key: SightingKey) {
        guard !coordinator.names.includes(key.name), resolutions[key] == nil,
            isAllowed(key.interface)
        else { return }
        guard resolutions.count < DiscoveryLimits.resolvers else {
            coordinator.settings.logger.debug(
                "ignoring a service: too many are announced",
                metadata: [
                    "service": "\(key.name)", "limit": "\(DiscoveryLimits.resolvers) resolvers",
                ])
            return
        }
        resolutions[key] = Resolution(key, calls, coordinator)
    }

    private func isAllowed(_ interface: Int32) -> Bool {
        guard !coordinator.settings.interfaces.isEmpty else { return true }
        return interfaceName(interface).map(coordinator.settings.interfaces.contains) ?? false
    }
}
