internal import Glibc

struct LocalAddress: Hashable, Comparable, Sendable {
    let interface: Int32
    /// Four bytes for IPv4, sixteen for IPv6, in network order.
    let bytes: [UInt8]

    var isIPv6: Bool { bytes.count == 16 }

    /// Whether the address is link-local (RFC 3927, RFC 4291 section 2.5.6).
    var isLinkLocal: Bool {
        isIPv6 ? bytes[0] == 0xfe && bytes[1] & 0xc0 == 0x80 : bytes[0] == 169 && bytes[1] == 254
    }

    /// The address in numeric form. A link-local IPv6 address ends in its interface's index.
    var host: String {
        guard isIPv6 else { return bytes.map { String($0) }.joined(separator: ".") }
        let groups = stride(from: 0, to: bytes.count, by: 2).map { index -> String in
            let value = UInt16(bytes[index]) << 8 | UInt16(bytes[index + 1])
            return String(value, radix: 16)
        }
        return groups.joined(separator: ":") + (isLinkLocal ? "%\(interface)" : "")
    }

    static func < (left: LocalAddress, right: LocalAddress) -> Bool {
        left.interface == right.interface
            ? left.bytes.lexicographicallyPrecedes(right.bytes) : left.interface < right.interface
    }

    /// Returns the addresses to publish, from the allowed interfaces that are up. A link-local
    /// address is included only if its interface has no other address of that family. An empty
    /// `interfaces` allows all.
    static func current(on interfaces: Set<String>) -> Set<LocalAddress> {
        let all = all(on: interfaces)
        let routable = all.filter { !$0.isLinkLocal }
        let preferred = all.filter { address in
            !address.isLinkLocal
                || !routable.contains {
                    $0.interface == address.interface && $0.isIPv6 == address.isIPv6
                }
        }
        return Set(preferred.sorted().prefix(DiscoveryLimits.localAddresses))
    }

    /// Whether the address is reachable without a router: it is link-local, or in a subnet of its
    /// interface.
    var isOnLink: Bool {
        if isLinkLocal { return true }
        return LocalAddress.entries { entry in
            guard entry.ifa_name.map({ Int32(bitPattern: if_nametoindex($0)) }) == interface,
                let own = LocalAddress.bytes(of: entry.ifa_addr), own.count == bytes.count,
                let mask = LocalAddress.bytes(of: entry.ifa_netmask), mask.count == bytes.count
            else { return nil }
            return bytes.indices.allSatisfy { own[$0] & mask[$0] == bytes[$0] & mask[$0] }
        }.contains(true)
    }

    private static func all(on interfaces: Set<String>) -> [LocalAddress] {
        entries { entry in
            // An address of `eth0` may have a label such as `eth0:1`.
            guard let label = entry.ifa_name.map({ String(cString: $0) }),
                case let name = String(label.prefix { $0 != ":" }),
                interfaces.isEmpty || interfaces.contains(name),
                let bytes = bytes(of: entry.ifa_addr)
            else { return nil }
            let index = Int32(bitPattern: if_nametoindex(name))
            return index > 0 ? LocalAddress(interface: index, bytes: bytes) : nil
        }
    }

    /// Applies `read` to each address of the interfaces that are up, and returns the non-nil
    /// results.
    private static func entries<Value>(_ read: (ifaddrs) -> Value?) -> [Value] {
        var first: UnsafeMutablePointer<ifaddrs>?
        guard getifaddrs(&first) == 0, let first else { return [] }
        defer { freeifaddrs(first) }
        return sequence(first: first) { $0.pointee.ifa_next }.compactMap { pointer in
            pointer.pointee.ifa_flags & UInt32(IFF_UP) == 0 ? nil : read(pointer.pointee)
        }
    }

    private static func bytes(of address: UnsafeMutablePointer<sockaddr>?) -> [UInt8]? {
        guard let address else { return nil }
        let raw = UnsafeRawPointer(address)
        switch Int32(address.pointee.sa_family) {
        case AF_INET:
            var value = raw.loadUnaligned(as: sockaddr_in.self).sin_addr
            return withUnsafeBytes(of: &value) { Array($0) }
        case AF_INET6:
            var value = raw.loadUnaligned(as: sockaddr_in6.self).sin6_addr
            return withUnsafeBytes(of: &value) { Array($0) }
        default:
            return nil
        }
    }
}
