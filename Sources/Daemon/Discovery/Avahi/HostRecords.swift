internal import CAvahi
internal import Logging

/// Publishes and updates the address records for the embedded responder's host name.
///
/// libavahi-core can publish them itself, but it then also claims the reverse (address to name)
/// records as unique. A second responder on the machine, such as avahi-daemon or another user's
/// daemon, claims the same records, and both would rename their hosts forever.
final class HostRecords {
    private let server: OpaquePointer
    private unowned let coordinator: Coordinator
    private let collided: () -> Void
    private var groups: [LocalAddress: OpaquePointer] = [:]
    private var check: PollTimer?

    /// The name that SRV records point to.
    private(set) var host: String

    /// Publishes nothing until `publish`. `collided` is called if another machine has the host
    /// name.
    init(on server: OpaquePointer, _ coordinator: Coordinator, collided: @escaping () -> Void) {
        self.server = server
        self.coordinator = coordinator
        self.collided = collided
        host = coordinator.names.next() + ".local"
    }

    /// Publishes the machine's current addresses, and refreshes them periodically.
    func publish() {
        let current = LocalAddress.current(on: coordinator.settings.interfaces)
        for (address, group) in groups where !current.contains(address) {
            groups[address] = nil
            avahi_s_entry_group_free(group)
        }
        for address in current.sorted() where groups[address] == nil {
            groups[address] = publish(address)
        }
        check = PollTimer(coordinator.loop, after: DiscoveryLimits.addressCheck) { [unowned self] in
            publish()
        }
    }

    /// Withdraws all records and picks a new host name.
    func rename() {
        close()
        host = coordinator.names.next() + ".local"
    }

    /// Withdraws all records.
    func close() {
        check = nil
        for group in groups.values { avahi_s_entry_group_free(group) }
        groups = [:]
    }

    /// Publishes one address, and returns its entry group or nil on failure.
    private func publish(_ address: LocalAddress) -> OpaquePointer? {
        let opened = avahi_s_entry_group_new(
            server,
            { _, _, state, context in
                guard let context, state == AVAHI_ENTRY_GROUP_COLLISION else { return }
                Unmanaged<HostRecords>.fromOpaque(context).takeUnretainedValue().collided()
            }, Unmanaged.passUnretained(self).toOpaque())
        guard let opened else { return nil }
        var record = AvahiAddress()
        record.proto = AvahiProtocol(address.isIPv6 ? AVAHI_PROTO_INET6 : AVAHI_PROTO_INET)
        withUnsafeMutableBytes(of: &record.data) { $0.copyBytes(from: address.bytes) }
        // Like libavahi-core, serve AAAA records to IPv4 queries too.
        let transport = address.isIPv6 ? AVAHI_PROTO_UNSPEC : AVAHI_PROTO_INET
        var code = avahi_server_add_address(
            server, opened, address.interface, AvahiProtocol(transport),
            AVAHI_PUBLISH_NO_REVERSE, host, &record)
        if code == AVAHI_OK { code = avahi_s_entry_group_commit(opened) }
        guard code == AVAHI_OK else {
            coordinator.settings.logger.warning(
                "cannot publish an address: \(avahiText(code)); will retry")
            avahi_s_entry_group_free(opened)
            return nil
        }
        return opened
    }
}
