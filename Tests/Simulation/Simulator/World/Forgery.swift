internal import Newsroom
internal import Replication
internal import Wire

// Forgeries that a node can detect by checking a signature or the signed content.
extension Simulation {
    /// Returns the message without other members' claims. Each delta keeps its version range.
    func withoutOthersClaims(_ message: Message, _ host: Host) -> Message {
        func rest(_ entries: [NewsroomEntry]) -> [NewsroomEntry] {
            entries.filter { entry in
                if case .claim = entry.key { entry.member == host.member } else { true }
            }
        }
        switch message {
        case .entries(let entries): return .entries(rest(entries))
        case .deltas(let deltas):
            return .deltas(
                deltas.map {
                    NewsroomDelta(
                        member: $0.member, instance: $0.instance, from: $0.from, upTo: $0.upTo,
                        entries: rest($0.entries))
                })
        default: return message
        }
    }

    /// Occasionally returns an empty delta for another member. It names either an instance that
    /// never existed, or a version of the newest instance that was never written.
    func inventedHeader(by host: Host, using random: inout SplitMix64) -> NewsroomDelta? {
        let others = hosts.filter { $0.newsroom == host.newsroom && $0.member != host.member }
        guard Int.random(in: 0..<4, using: &random) == 0,
            let other = others.randomElement(using: &random)?.member,
            let run = host.process?.state.log.replica.namespaces[other]?.progress?.instance
        else { return nil }
        let isOfKnownRun = Bool.random(using: &random)
        return NewsroomDelta(
            member: other, instance: isOfKnownRun ? run : Instance(start: .max, nonce: .max),
            from: .zero, upTo: isOfKnownRun ? Version(1 << 40) : .zero, entries: [])
    }

    /// Sends claims in other members' names, with invalid signatures, over this host's own
    /// datagrams and links.
    func forge(from host: Host, using random: inout SplitMix64) {
        guard host.isRunning, let process = host.process else { return }
        trace.record(now, host.index, "forges claims")
        for _ in 0..<5 {
            guard let entry = forged(by: host, process.state, &random) else { return }
            multicast(.entries([entry]), from: host)
            for link in process.ends.keys.sorted() {
                send(MessageCodec.frames(for: .entries([entry])), over: link, from: host)
            }
        }
    }

    private func forged(
        by host: Host, _ state: NewsroomState, _ random: inout SplitMix64
    ) -> NewsroomEntry? {
        let victims = hosts.filter { $0.newsroom == host.newsroom && $0.member != host.member }
        guard let victim = victims.randomElement(using: &random),
            let progress = state.log.replica.namespaces[victim.member]?.progress,
            let article = state.locking.claims.lockTable.contests.keys.sorted()
                .randomElement(using: &random) ?? (try? ArticleID("forged"))
        else { return nil }
        let forger = host.member
        let signer = Signer(
            identity: victim.identity, newsroom: host.newsroom,
            signature: { KeyedHash().signature(over: $0, by: forger) }, opening: { _, _ in nil })
        let lamport = state.node.clock.now.advanced()
        let claim = Claim(
            article: article, id: StampID(lamport: lamport, member: victim.member),
            term: state.locking.claims.lockTable.contests[article]?.highestTerm.next
                ?? Term.zero.next)
        return signer.sign(
            .claim(claim), key: .claim(article), instance: progress.instance,
            version: progress.version.next, lamport: lamport)
    }
}
