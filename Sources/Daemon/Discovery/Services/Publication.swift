internal import CAvahi
internal import Glibc
internal import Logging
internal import Synchronization

/// This daemon's published service in one session with a backend: an Avahi entry group and its
/// records.
final class Publication {
    private let calls: AvahiCalls
    private unowned let coordinator: Coordinator
    private let interfaces: Set<String>
    private var group: OpaquePointer?
    private var published: Set<Int32> = []
    private var retry: PollTimer?
    private var retryDelay = RetryDelay(longest: DiscoveryLimits.longestPublish)

    /// The service's host name, or nil for the backend's own. Takes effect at the next `publish`.
    var host: String?

    /// Publishes nothing until `publish`. An empty `interfaces` means all that the backend uses.
    init(_ calls: AvahiCalls, interfaces: Set<String>, _ coordinator: Coordinator) {
        self.calls = calls
        self.interfaces = interfaces
        self.coordinator = coordinator
    }

    /// Withdraws any current records, and publishes the service under a new name.
    func publish() {
        retry = nil
        withdraw()
        let targets = targetInterfaces()
        if !targets.isEmpty && !tryNames(on: targets) {
            scheduleRetry(after: retryDelay.next())
        } else if !interfaces.isEmpty {
            scheduleRetry(after: DiscoveryLimits.interfaceCheck)
        }
    }

    /// Withdraws the service, which sends an mDNS goodbye to other hosts.
    func withdraw() {
        retry = nil
        published = []
        if let group { calls.reset(group) }
    }

    /// Whether the service is published or being published.
    var isPublished: Bool { !published.isEmpty }

    /// Frees the group, which withdraws the service too.
    func close() {
        retry = nil
        published = []
        if let group { calls.closeGroup(group) }
        group = nil
    }

    /// Handles Avahi's entry group callback. `context` is the one passed to `openGroup`.
    static func changed(_ context: UnsafeMutableRawPointer?, to state: AvahiEntryGroupState) {
        guard let context else { return }
        Unmanaged<Publication>.fromOpaque(context).takeUnretainedValue().changed(to: state)
    }

    private func changed(to state: AvahiEntryGroupState) {
        switch state {
        case AVAHI_ENTRY_GROUP_ESTABLISHED:
            retryDelay.reset()
        case AVAHI_ENTRY_GROUP_COLLISION:
            coordinator.settings.logger.info(
                "another host has our service name; taking the next one")
            publish()
        case AVAHI_ENTRY_GROUP_FAILURE:
            coordinator.settings.logger.warning(
                "cannot announce the service: \(calls.lastError()); will retry")
            published = []
            scheduleRetry(after: retryDelay.next())
        default:
            break
        }
    }

    /// Publishes the service, trying new names after collisions. Returns false on any other error,
    /// or if all attempts collide.
    private func tryNames(on targets: Set<Int32>) -> Bool {
        if group == nil {
            group = calls.openGroup(Unmanaged.passUnretained(self).toOpaque())
        }
        guard let group else {
            coordinator.settings.logger.warning(
                "cannot announce the service: \(calls.lastError()); will retry")
            return false
        }
        for _ in 0..<DiscoveryLimits.nameAttempts {
            let name = coordinator.names.next()
            let code = add(to: group, on: targets, name: name)
            if code == AVAHI_OK {
                published = targets
                coordinator.settings.announced.name.withLock { $0 = name }
                return true
            }
            calls.reset(group)
            guard code == AVAHI_ERR_COLLISION else {
                coordinator.settings.logger.warning(
                    "cannot announce the service: \(avahiText(code)); will retry")
                return false
            }
        }
        return false
    }

    private func add(to group: OpaquePointer, on targets: Set<Int32>, name: String) -> CInt {
        let advertisement = coordinator.settings.advertisement
        let record = TXTRecord(
            newsroomTag: advertisement.newsroomTag, memberTag: advertisement.memberTag,
            formerTag: advertisement.formerTag)
        var txt: UnsafeMutablePointer<AvahiStringList>?
        // Avahi prepends to the list.
        for string in record.strings.reversed() { txt = avahi_string_list_add(txt, string) }
        defer { avahi_string_list_free(txt) }
        for target in targets.sorted() {
            let code = calls.add(
                group, target, name, host, advertisement.port, txt)
            guard code == AVAHI_OK else { return code }
        }
        return calls.commit(group)
    }

    private func targetInterfaces() -> Set<Int32> {
        guard !interfaces.isEmpty else { return [Int32(AVAHI_IF_UNSPEC)] }
        return Set(interfaces.map { Int32(bitPattern: if_nametoindex($0)) }.filter { $0 > 0 })
    }

    private func scheduleRetry(after delay: Duration) {
        retry = PollTimer(coordinator.loop, after: delay) { [unowned self] in
            if targetInterfaces() != published {
                publish()
            } else {
                scheduleRetry(after: DiscoveryLimits.interfaceCheck)
            }
        }
    }
}
