internal import Newsroom
internal import Replication
internal import Wire

/// A Byzantine member that floods its colleagues with gifts. The gifts count against the
/// recipients' own limits, and stay held for days.
extension Simulation {
    private static let prefix = "shower-"

    /// Gives invented articles to one colleague after another, as if it had held them.
    func floodGifts(_ host: Host) {
        later(.seconds(2)) { [weak self] in
            guard let self, host.isRunning, let state = host.process?.state,
                var random = host.misconduct?.random
            else { return }
            defer { host.misconduct?.random = random }
            let others = state.roster.orderedIDs.filter { $0 != host.member }
            guard let recipient = others.randomElement(using: &random) else { return }
            let stamp = state.node.clock.now.advanced()
            let version = state.log.version.number + .random(in: 1_000...1_000_000, using: &random)
            let gifts = (0..<3 * NewsroomLimits.openGifts).compactMap { place -> NewsroomEntry? in
                guard let article = try? ArticleID("\(Simulation.prefix)\(random.next())") else {
                    return nil
                }
                let claim = Claim(
                    article: article, id: StampID(lamport: stamp, member: host.member),
                    term: Term(clamping: 1), status: .released,
                    offer: Offer(to: recipient, waitID: nil))
                return host.signer.sign(
                    .claim(claim), key: .claim(article), instance: state.node.instance,
                    version: Version(version + UInt64(place)), lamport: stamp)
            }
            for link in host.process?.ends.keys.sorted() ?? [] {
                send(MessageCodec.frames(for: .entries(gifts)), over: link, from: host)
            }
            floodGifts(host)
        }
    }

    /// Returns how many of these gifts a node holds, by giver.
    static func floodedGiftCounts(_ state: NewsroomState) -> [MemberID: Int] {
        var counts: [MemberID: Int] = [:]
        // order-free: counts
        for (article, contest) in state.locking.claims.lockTable.contests
        where article.text.utf8.starts(with: prefix.utf8)
            && contest.lock?.claim.member == state.member
        {
            // order-free: counts
            for (giver, contender) in contest.contenders {
                // The first recipient may have passed the article on to this node.
                guard let offer = contender.claim.offer, offer.member == state.member,
                    offer.waitID == nil
                else { continue }
                counts[giver, default: 0] += 1
            }
        }
        return counts
    }
}
