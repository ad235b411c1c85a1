internal import CAvahi
internal import Glibc
internal import Logging

/// Resolves one sighting and keeps it up to date. While the resolver is open, Avahi reports every
/// change of address, port or TXT record.
final class Resolution {
    private let key: SightingKey
    private let calls: AvahiCalls
    private unowned let coordinator: Coordinator
    private var resolver: OpaquePointer?
    private var retry: PollTimer?
    private var retryDelay = RetryDelay(longest: DiscoveryLimits.longestResolve)

    init(_ key: SightingKey, _ calls: AvahiCalls, _ coordinator: Coordinator) {
        self.key = key
        self.calls = calls
        self.coordinator = coordinator
        update()
    }

    /// Closes the resolver if the service is skipped, and otherwise opens it.
    func update() {
        if coordinator.isSkipped(key.name) { return close() }
        if resolver == nil && retry == nil { open() }
    }

    /// Frees the resolver. No reports follow.
    func close() {
        retry = nil
        if let resolver { calls.closeResolver(resolver) }
        resolver = nil
    }

    private func open() {
        resolver = calls.openResolver(
            key,
            { _, _, _, event, _, _, _, _, address, port, txt, _, context in
                guard let context else { return }
                let resolution = Unmanaged<Resolution>.fromOpaque(context).takeUnretainedValue()
                if event == AVAHI_RESOLVER_FOUND {
                    resolution.found(address?.pointee, port: port, txt: txt)
                } else {
                    resolution.reopenLater()
                }
            }, Unmanaged.passUnretained(self).toOpaque())
        if resolver == nil { reopenLater() }
    }

    private func reopenLater() {
        coordinator.settings.logger.debug(
            "cannot resolve a service yet; will retry",
            metadata: ["service": "\(key.name)", "reason": "\(calls.lastError())"])
        // The previous result stays valid until the browser reports that the service is gone.
        retry = PollTimer(coordinator.loop, after: retryDelay.next()) { [unowned self] in
            close()
            open()
        }
    }

    private func found(
        _ address: AvahiAddress?, port: UInt16, txt: UnsafeMutablePointer<AvahiStringList>?
    ) {
        retry = nil
        retryDelay.reset()
        guard let address, let text = numeric(address), port > 0 else {
            return ignore("it has no address or no port")
        }
        do {
            let record = try TXTRecord(strings: strings(txt))
            report(
                ResolvedService(txt: record, port: port, address: text),
                at: LocalAddress(interface: key.interface, bytes: bytes(of: address)))
        } catch {
            ignore(error.description)
        }
    }

    /// Reports a service only if its address is on-link. Otherwise any host could announce a remote
    /// address and make this node dial it.
    private func report(_ resolved: ResolvedService, at address: LocalAddress) {
        if address.isOnLink { return coordinator.recordSighting(resolved, at: key) }
        ignore("its address is not on this network")
        // Check again later, because this machine may be about to get an address in that subnet.
        retry = PollTimer(coordinator.loop, after: DiscoveryLimits.interfaceCheck) {
            [unowned self] in
            report(resolved, at: address)
        }
    }

    private func ignore(_ reason: String) {
        coordinator.settings.logger.debug(
            "ignoring a service", metadata: ["service": "\(key.name)", "reason": "\(reason)"])
        coordinator.removeSighting(key)
    }

    private func strings(_ list: UnsafeMutablePointer<AvahiStringList>?) -> [[UInt8]] {
        var strings: [[UInt8]] = []
        var next = list
        // One string over the limit is enough for the parser to reject the record.
        while let entry = next, strings.count <= DiscoveryLimits.txtStrings {
            let text = avahi_string_list_get_text(entry)
            let size = avahi_string_list_get_size(entry)
            strings.append(Array(UnsafeBufferPointer(start: text, count: size)))
            next = avahi_string_list_get_next(entry)
        }
        return strings
    }

    private func bytes(of address: AvahiAddress) -> [UInt8] {
        withUnsafeBytes(of: address.data) {
            Array($0.prefix(address.proto == AVAHI_PROTO_INET6 ? 16 : 4))
        }
    }

    private func numeric(_ address: AvahiAddress) -> String? {
        var address = address
        let text = withUnsafeTemporaryAllocation(
            of: CChar.self, capacity: Int(AVAHI_ADDRESS_STR_MAX)
        ) { buffer in
            avahi_address_snprint(buffer.baseAddress, buffer.count, &address).map {
                String(cString: $0)
            }
        }
        guard let text, address.proto == AVAHI_PROTO_INET6 else { return text }
        let bytes = address.data.ipv6.address
        guard bytes.0 == 0xfe && bytes.1 & 0xc0 == 0x80 else { return text }
        return interfaceName(key.interface).map { "\(text)%\($0)" }
    }
}

/// Returns the name of the interface with this index, or nil if it no longer exists.
func interfaceName(_ index: Int32) -> String? {
    withUnsafeTemporaryAllocation(of: CChar.self, capacity: Int(IF_NAMESIZE)) { buffer in
        guard let start = buffer.baseAddress else { return nil }
        return if_indextoname(UInt32(bitPattern: index), start).map { String(cString: $0) }
    }
}
