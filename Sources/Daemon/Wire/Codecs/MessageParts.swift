public import NewsroomValues
internal import Replication

// Splits messages to fit datagrams and frames.

extension MessageCodec {
    /// Splits `message` into the fewest datagram payloads that preserve its order. Omits an item
    /// that is too large for a datagram, such as a claim with a large certificate; the links
    /// deliver it.
    public static func datagrams(for message: Message) -> [[UInt8]] {
        envelopes(for: message, limit: WireLimits.datagramPayloadBytes)
            .filter { $0.count <= WireLimits.datagramPayloadBytes }
    }

    /// Splits `message` into frame payloads, which must be sent in order. A delta is split into
    /// contiguous ranges of versions.
    public static func frames(for message: Message) -> [[UInt8]] {
        let limit = NewsroomLimits.frameBytes
        guard case .deltas(let deltas) = message, !deltas.isEmpty else {
            return envelopes(for: message, limit: limit)
        }
        // They can have a megabyte, which is too much to encode only for its size.
        return parts(of: message, limit: limit - Cost.envelope).map(encode)
    }

    /// Splits a received message into messages of about `bytes` each, as its sender could have.
    /// Only entries are split: facts are judged as a set, and all else is cheap to apply.
    public static func split(_ message: Message, into bytes: Int) -> [Message] {
        switch message {
        case .entries, .deltas: parts(of: message, limit: bytes)
        default: [message]
        }
    }

    private static func envelopes(for message: Message, limit: Int) -> [[UInt8]] {
        let whole = encode(message)
        guard whole.count > limit else { return [whole] }
        return parts(of: message, limit: limit - Cost.envelope).map(encode)
    }

    private static func parts(of message: Message, limit: Int) -> [Message] {
        switch message {
        case .entries(let entries):
            groups(of: entries, limit: limit) { Cost.of($0.payload.statement) }.map(Message.entries)
        case .beacons(let beacons):
            groups(of: beacons, limit: limit) { Cost.of($0.statement) }.map(Message.beacons)
        case .heardBeacons(let beacons, let ago):
            groups(of: beacons, limit: limit) { Cost.of($0.statement) }.map {
                .heardBeacons($0, ago: ago)
            }
        case .plainAcks(let acks, let voter):
            groups(of: acks, limit: limit - Cost.ackHead, Cost.of).map {
                .plainAcks($0, by: voter)
            }
        case .relayedAcks(let acks, let voter, let hops):
            groups(of: acks, limit: limit - Cost.ackHead, Cost.of).map {
                .relayedAcks($0, by: voter, hops: hops)
            }
        case .acks(let acks):
            groups(of: acks, limit: limit) { Cost.of($0.statement) }.map(Message.acks)
        case .facts(let facts):
            groups(of: facts, limit: limit) { Cost.of($0.statement) }.map(Message.facts)
        case .deltas(let deltas):
            groups(of: deltas.flatMap { slices(of: $0, limit: limit) }, limit: limit, Cost.of)
                .map(Message.deltas)
        case .ackRefusal(let refusal):
            // Entries that do not fit also arrive by sync, but the refusal is sent only here.
            [fitted(refusal, limit: limit)]
        case .hello, .digest, .beaconRequest, .downReport, .newsroomKey, .refused:
            [message]  // bounded by the number of members, far below the frame limit
        case .history: [message]  // responses are already sized to fit
        }
    }

    private static func fitted(_ refusal: AckRefusal, limit: Int) -> Message {
        var room = limit - encode(.ackRefusal(refusal.keeping(0))).count
        let fitting = refusal.entries.prefix { entry in
            room -= Cost.of(entry.payload.statement)
            return room >= 0
        }
        return .ackRefusal(refusal.keeping(fitting.count))
    }

    /// Splits a delta into slices that fit `limit`. Each slice's range ends at its last entry, and
    /// the final slice's at the delta's `upTo`. The sender may include entries above `upTo`, which
    /// it holds beyond a gap.
    private static func slices(of delta: NewsroomDelta, limit: Int) -> [NewsroomDelta] {
        let groups = groups(of: delta.entries, limit: limit - Cost.deltaHead) {
            Cost.of($0.payload.statement)
        }
        guard groups.count > 1 else { return [delta] }
        var slices: [NewsroomDelta] = []
        var from = delta.from
        for (index, entries) in groups.enumerated() {
            let isLast = index == groups.count - 1
            let upTo = isLast ? delta.upTo : min(delta.upTo, entries.last?.version ?? from)
            slices.append(
                NewsroomDelta(
                    member: delta.member, instance: delta.instance, from: from, upTo: upTo,
                    entries: entries))
            from = upTo
        }
        return slices
    }

    /// Groups consecutive items so that each group's cost is at most `limit`. A larger item forms
    /// its own group.
    private static func groups<Item>(
        of items: [Item], limit: Int, _ cost: (Item) -> Int
    ) -> [[Item]] {
        var groups: [[Item]] = []
        var sum = 0
        for item in items {
            let next = cost(item)
            if groups.isEmpty || sum + next > limit {
                groups.append([])
                sum = 0
            }
            groups[groups.count - 1].append(item)
            sum += next
        }
        return groups
    }
}

/// Upper bounds on encoded sizes, in bytes. Tags and lengths count at their maximum size.
private enum Cost {
    static let envelope = 5
    /// The overhead of a delta: two ids, an instance and two versions.
    static let deltaHead = 96

    /// The overhead of a member's acks: the member's id and the hop limit.
    static let ackHead = 36

    /// Returns the size of the article id plus the claim's member and stamp and two lengths.
    static func of(_ ack: PlainAck) -> Int { ack.article.text.utf8.count + 56 }

    static func of(_ statement: SignedStatement) -> Int {
        statement.content.count + statement.signature.count + WireLimits.signedHeadBytes
    }

    static func of(_ delta: NewsroomDelta) -> Int {
        delta.entries.reduce(deltaHead) { $0 + of($1.payload.statement) }
    }
}
