/// The DNS messages of a fresh query (RFC 1035, section 4): questions about Byline's service
/// instances, and a response to them. Anyone on the LAN can send a response.
enum DNSMessage {
    private static let serviceName = (serviceType + ".local").split(separator: ".").map {
        Array($0.utf8)
    }
    /// The record types PTR, SRV, A and AAAA.
    private static let pointerType = 12
    private static let serverType = 33
    private static let addressTypes = [1, 28]

    /// A query with one question, for PTR records of class IN, and without known answers.
    static let query = query(for: serviceName, type: pointerType)

    /// Returns the same for the SRV record of one instance.
    static func query(forInstance name: String) -> [UInt8] {
        query(for: [Array(name.utf8.prefix(63))] + serviceName, type: serverType)
    }

    private static func query(for labels: [[UInt8]], type: Int) -> [UInt8] {
        let header: [UInt8] = [0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0]
        let name = labels.flatMap { [UInt8($0.count)] + $0 }
        return header + name + [0, 0, UInt8(type), 0, 1]
    }

    /// The records of a response that concern Byline.
    struct Response {
        /// The service instances that it announces.
        var instances: [String] = []
        /// The TCP port of each instance that has an SRV record.
        var ports: [String: UInt16] = [:]
        /// The addresses in its A and AAAA records, in network order.
        var addresses: [[UInt8]] = []

        /// Returns the instances whose own machine has answered.
        ///
        /// A reflector answers a multicast query from its cache, with the PTR record alone, for
        /// over an hour after Grace has shut her laptop. Her machine adds its SRV record (RFC 6763,
        /// section 12.1), which a reflector may pass on in a packet of its own. A one-shot query is
        /// only passed on, so a unicast answer is always fresh.
        func runningInstances(isUnicast: Bool) -> [String] {
            ports.keys.sorted() + (isUnicast ? instances : [])
        }
    }

    /// Parses a response. Parsing stops at a malformed record.
    static func response(_ message: [UInt8]) -> Response {
        var reader = Reader(message: message, offset: 2)
        var response = Response()
        // A response (QR) to a standard query, without an error.
        guard let flags = reader.number(), flags & 0xf80f == 0x8000,
            let questions = reader.number(), let answers = reader.number(),
            let authorities = reader.number(), let additions = reader.number()
        else { return response }
        for _ in 0..<questions {
            guard reader.name() != nil else { return response }
            reader.offset += 4
        }
        for index in 0..<answers + authorities + additions {
            guard let owner = reader.name(), let type = reader.number(), reader.number() != nil,
                let lifetime = reader.number(bytes: 4), let length = reader.number()
            else { break }
            var data = reader
            reader.offset += length
            // A lifetime of 0 is a goodbye (RFC 6762, section 10.1).
            guard lifetime > 0 else { continue }
            if type == pointerType, index < answers, owner == serviceName,
                let label = data.name()?.first
            {
                response.instances.append(String(decoding: label, as: UTF8.self))
            } else if type == serverType, Array(owner.dropFirst()) == serviceName,
                data.number(bytes: 4) != nil, let port = data.number()
            {
                response.ports[String(decoding: owner[0], as: UTF8.self)] = UInt16(port)
            } else if addressTypes.contains(type), reader.offset <= message.count {
                response.addresses.append(Array(message[data.offset..<reader.offset]))
            }
        }
        return response
    }

    private struct Reader {
        let message: [UInt8]
        var offset: Int

        mutating func number(bytes count: Int = 2) -> Int? {
            guard offset + count <= message.count else { return nil }
            defer { offset += count }
            return message[offset..<offset + count].reduce(0) { $0 << 8 | Int($1) }
        }

        /// Reads a name and returns its labels in lower case. Follows compression pointers, with a
        /// limit that stops loops.
        mutating func name() -> [[UInt8]]? {
            var labels: [[UInt8]] = []
            var cursor = self
            var end: Int?
            for _ in 0..<DiscoveryLimits.nameParts {
                guard let length = cursor.number(bytes: 1) else { return nil }
                if length == 0 {
                    offset = end ?? cursor.offset
                    return labels
                }
                if length >= 0xc0, let low = cursor.number(bytes: 1) {
                    end = end ?? cursor.offset
                    cursor.offset = (length & 0x3f) << 8 | low
                    continue
                }
                guard length < 0x40, cursor.offset + length <= message.count else { return nil }
                let label = message[cursor.offset..<cursor.offset + length]
                labels.append(label.map { (0x41...0x5a).contains($0) ? $0 | 0x20 : $0 })
                cursor.offset += length
            }
            return nil
        }
    }
}
