internal import Newsroom
internal import Replication
internal import Wire

/// The misbehavior of a Byzantine member. It has a valid key, so its messages are correctly signed.
struct ByzantineMember {
    enum Kind: CaseIterable {
        /// Signs two different entries with the same version, and sends each to some peers.
        case fork
        /// Inflates its stamps and terms, by steps both within and beyond the limit that a clock
        /// accepts.
        case inflate
        /// Uses stamps from the past.
        case backdate
        /// Sends some messages to only some peers.
        case withhold
        case flood
        /// Sends useless facts, which peers would keep forever without a quota.
        case floodFacts
        /// Gives invented articles to its colleagues.
        case floodGifts
        /// Omits other members' claims when it relays, and reports the delta as complete.
        case omit
        /// Reports instances and versions of other members that never existed.
        case invent

        /// Whether it lies only in unsigned data, while its own signed entries stay correct.
        var liesOnlyAsRelay: Bool { self == .omit || self == .invent }
    }

    let kind: Kind
    var random: SplitMix64
}

extension Simulation {
    func corrupt(_ host: Host, using random: inout SplitMix64) {
        let kind = ByzantineMember.Kind.allCases.randomElement(using: &random) ?? .withhold
        host.misconduct = ByzantineMember(kind: kind, random: SplitMix64(seed: random.next()))
        // A relay's lies must be harmless even if the relay is never restarted.
        host.hasMisbehaved = !kind.liesOnlyAsRelay
        trace.record(now, host.index, "misbehaves: \(kind)")
        if kind == .flood { flood(host, left: 40) }
        if kind == .floodGifts { floodGifts(host) }
        if kind == .floodFacts { floodFacts(host) }
    }

    /// Returns the messages that a host actually sends when its store emits `message`.
    func outgoingMessages(_ message: Message, by host: Host, to link: LinkID?) -> [Message] {
        guard var misconduct = host.misconduct else { return [message] }
        defer { host.misconduct = misconduct }
        if case .history(.changes(let journal, let changes)) = message, host.hasMisbehaved {
            return [.history(.changes(journal: journal, changes.map(\.forged)))]
        }
        switch misconduct.kind {
        case .withhold:
            return Int.random(in: 0..<3, using: &misconduct.random) == 0 ? [] : [message]
        case .fork:
            guard Bool.random(using: &misconduct.random) else { return [message] }
            return [
                tampered(message, host, &misconduct.random) { claim, _ in
                    claim.with(note: "another")
                }
            ]
        case .inflate:
            return [inflated(message, host, &misconduct.random)]
        case .backdate:
            return [
                tampered(message, host, &misconduct.random) { claim, random in
                    claim.with(lamport: LamportStamp(clamping: .random(in: 0...20, using: &random)))
                }
            ]
        case .omit: return [withoutOthersClaims(message, host)]
        case .invent:
            let lie = link.flatMap { _ in inventedHeader(by: host, using: &misconduct.random) }
            return [message] + (lie.map { [.deltas([$0])] } ?? [])
        case .flood, .floodGifts, .floodFacts: return [message]
        }
    }

    /// Returns the message with the host's own claims modified and signed again.
    func tampered(
        _ message: Message, _ host: Host, _ random: inout SplitMix64,
        _ change: (Claim, inout SplitMix64) -> Claim
    ) -> Message {
        guard case .entries(let entries) = message else { return message }
        return .entries(
            entries.map { entry in
                guard entry.member == host.member, case .claim(let claim) = entry.payload.body
                else {
                    return entry
                }
                let twisted = change(claim, &random)
                return host.signer.sign(
                    .claim(twisted), key: entry.key, instance: entry.instance,
                    version: entry.version, lamport: max(entry.lamport, twisted.id.lamport),
                    census: entry.census)
            })
    }

    /// Sends bursts of claims for unknown articles, and entries of kinds from a later version.
    private func flood(_ host: Host, left: Int) {
        guard left > 0, host.misconduct != nil else { return }
        later(.milliseconds(50)) { [weak self] in
            guard let self, host.isRunning, let state = host.process?.state,
                var random = host.misconduct?.random
            else { return }
            defer { host.misconduct?.random = random }
            let entries = (0..<40).map { _ in
                let number = UInt64.random(in: 1...100_000, using: &random)
                let lamport = state.node.clock.now.advanced()
                let version = Version(state.log.version.number + number)
                guard let article = try? ArticleID("flood-\(number % 300)"), number % 4 > 0 else {
                    return host.signer.sign(
                        .unknown, key: .other([0x7a, UInt8(truncatingIfNeeded: number)]),
                        instance: state.node.instance, version: version, lamport: lamport)
                }
                let claim = Claim(
                    article: article, id: StampID(lamport: lamport, member: host.member),
                    term: Term(clamping: number))
                return host.signer.sign(
                    .claim(claim), key: .claim(article), instance: state.node.instance,
                    version: version, lamport: lamport)
            }
            multicast(.entries(entries), from: host)
            flood(host, left: left - 1)
        }
    }

    /// Sends more facts than an editor's quota allows.
    private func floodFacts(_ host: Host) {
        guard let process = host.process else { return }
        let facts = (0..<3 * NewsroomLimits.factsOfEditor).map { place in
            let nobody = MemberID(host.signer.hash([UInt8(truncatingIfNeeded: place)]))
            return host.signer.sign(
                .grant(Grant(member: nobody)), lamport: process.state.node.clock.now.advanced())
        }
        for link in process.ends.keys.sorted() {
            send(MessageCodec.frames(for: .facts(facts)), over: link, from: host)
        }
    }

    /// Sends meaningless bytes as a raw datagram, in a member's sealed datagram, and over a link.
    func sendGarbage(from host: Host, to other: Host, using random: inout SplitMix64) {
        var bytes = (0..<Int.random(in: 0...1_300, using: &random)).map { _ in
            UInt8.random(in: .min ... .max, using: &random)
        }
        if let packet = sample.packets.randomElement(using: &random), Bool.random(using: &random) {
            bytes = packet.bytes
            for _ in 0..<4 {
                bytes[Int.random(in: 0..<bytes.count, using: &random)] = .random(
                    in: .min ... .max, using: &random)
            }
        }
        trace.record(now, host.index, "sends garbage")
        if let sealed = try? host.process?.packets.seal(Array(bytes.prefix(1_000))) {
            deliver(sealed, from: host.endpoint, to: other)
        }
        if !bytes.isEmpty { deliver(bytes, from: host.endpoint, to: other) }
        if let link = host.process?.ends.keys.sorted().randomElement(using: &random) {
            send([bytes], over: link, from: host)
        }
    }
}

extension HistoryChange {
    /// A copy of the change with one byte of its claim altered.
    fileprivate var forged: HistoryChange {
        var content = statement.content
        content[content.count - 1] ^= 1
        return HistoryChange(
            place: place, learned: learned,
            statement: SignedStatement(content: content, signature: statement.signature))
    }
}

extension Claim {
    /// Returns a copy of the claim with a different stamp, term or note.
    func with(
        lamport: LamportStamp? = nil, term: Term? = nil, note: String? = nil
    ) -> Claim {
        var changed = Claim(
            article: article, id: StampID(lamport: lamport ?? id.lamport, member: id.member),
            term: term ?? self.term, supersedes: supersedes, status: status,
            certificate: certificate,
            metadata: ClaimMetadata(
                desk: metadata.desk, title: metadata.title,
                note: note.flatMap { try? Text($0, limit: NewsroomLimits.noteBytes) } ?? self.note),
            since: since)
        changed.isEstablished = isEstablished
        return changed
    }
}
