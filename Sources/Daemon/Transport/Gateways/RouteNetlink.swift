internal import Glibc

/// Queries the kernel's routing and neighbour tables (rtnetlink(7)). It needs no privileges, and
/// never waits: the kernel builds each reply within the system call.
enum RouteNetlink {
    /// The request types of linux/rtnetlink.h.
    enum Table: UInt16 {
        case routes = 26
        case neighbours = 30
    }

    /// One table entry: a `struct rtmsg` or `struct ndmsg`, and its attributes by type.
    struct Entry {
        /// The size of both `struct rtmsg` and `struct ndmsg`.
        static let headerBytes = 12

        let header: [UInt8]
        let attributes: [UInt16: [UInt8]]

        var isIP: Bool { [AF_INET, AF_INET6].contains(CInt(header[0])) }

        init?(_ bytes: [UInt8]) {
            guard bytes.count >= Self.headerBytes else { return nil }
            header = Array(bytes.prefix(Self.headerBytes))
            attributes = RouteNetlink.attributes(in: Array(bytes.dropFirst(Self.headerBytes)))
        }
    }

    /// Returns the values of a sequence of `struct rtattr`, by type.
    static func attributes(in bytes: [UInt8]) -> [UInt16: [UInt8]] {
        var attributes: [UInt16: [UInt8]] = [:]
        var offset = 0
        while let length = bytes.integer(at: offset, as: UInt16.self).map(Int.init),
            length >= 4, offset + length <= bytes.count,
            let type = bytes.integer(at: offset + 2, as: UInt16.self)
        {
            attributes[type] = Array(bytes[offset + 4..<offset + length])
            offset += aligned(length)
        }
        return attributes
    }

    /// The size of `struct nlmsghdr`.
    private static let messageHeaderBytes = 16
    /// `NLM_F_REQUEST` and `NLM_F_DUMP`.
    private static let requestFlag: UInt16 = 0x1
    private static let dumpFlags: UInt16 = 0x300
    /// `NLMSG_MIN_TYPE`: lower types report an error, or end a dump.
    private static let firstDataType: UInt16 = 0x10

    /// Returns the IPv4 and IPv6 entries of a table, or none if the request fails.
    static func dump(_ table: Table) -> [Entry] {
        let all = [UInt8](repeating: 0, count: Entry.headerBytes)
        return (try? exchange(table, flags: requestFlag | dumpFlags, all))?.filter(\.isIP) ?? []
    }

    /// Returns the entry that the kernel finds for these attributes. Their sizes must be multiples
    /// of 4.
    static func find(in table: Table, family: CInt, _ attributes: [(UInt16, [UInt8])]) -> Entry? {
        var request = [UInt8(family)] + [UInt8](repeating: 0, count: Entry.headerBytes - 1)
        for (type, value) in attributes {
            request += UInt16(4 + value.count).nativeBytes + type.nativeBytes + value
        }
        return (try? exchange(table, flags: requestFlag, request))?.first
    }

    private static func exchange(
        _ table: Table, flags: UInt16, _ payload: [UInt8]
    ) throws(TransportError) -> [Entry] {
        let type = CInt(SOCK_RAW.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue)
        let descriptor = try Descriptor(socket(AF_NETLINK, type, 0), from: "socket(AF_NETLINK)")
        var request = UInt32(messageHeaderBytes + payload.count).nativeBytes
        request += table.rawValue.nativeBytes + flags.nativeBytes
        // The sequence number and the port stay 0: the socket serves this one request.
        request += UInt64(0).nativeBytes + payload
        guard send(descriptor.number, request, request.count, 0) == request.count else {
            throw .systemCall("send(AF_NETLINK)", errorCode: errno)
        }
        var entries: [Entry] = []
        var buffer = [UInt8](repeating: 0, count: TransportLimits.netlinkBufferBytes)
        while entries.count < TransportLimits.tableEntries {
            let count = recv(descriptor.number, &buffer, buffer.count, 0)
            guard count > 0 else { break }
            entries += Self.entries(in: Array(buffer[..<count]))
        }
        return entries
    }

    static func entries(in bytes: [UInt8]) -> [Entry] {
        var entries: [Entry] = []
        var offset = 0
        while let length = bytes.integer(at: offset, as: UInt32.self).map(Int.init),
            length >= messageHeaderBytes, offset + length <= bytes.count,
            let type = bytes.integer(at: offset + 4, as: UInt16.self), type >= firstDataType
        {
            let body = Array(bytes[offset + messageHeaderBytes..<offset + length])
            if let entry = Entry(body) { entries.append(entry) }
            offset += aligned(length)
        }
        return entries
    }

    private static func aligned(_ length: Int) -> Int { (length + 3) & ~3 }
}

extension [UInt8] {
    /// Returns the integer at `offset` in host byte order, or nil if the array is too short.
    func integer<Value: FixedWidthInteger & BitwiseCopyable>(
        at offset: Int = 0, as type: Value.Type
    ) -> Value? {
        guard offset + MemoryLayout<Value>.size <= count else { return nil }
        return withUnsafeBytes { $0.loadUnaligned(fromByteOffset: offset, as: type) }
    }
}

extension FixedWidthInteger {
    /// The bytes of this number in host byte order.
    var nativeBytes: [UInt8] { withUnsafeBytes(of: self, Array.init) }
}
