internal import Replication

extension FailureDetector {
    /// Asks for the beacons that are late, for those of members that only a link lets this node
    /// hear, and now and then about those who are not here.
    mutating func requests(
        over links: LinkTable, _ roster: Roster, at now: Moment, using random: inout SplitMix64
    ) -> [Effect] {
        guard watch.isDue(.asking, at: now) else { return [] }
        let greeted = links.greeted()
        guard !greeted.isEmpty else { return [] }
        let period = roster.beaconPeriod
        let isRoundDue = beginRound(every: period * 2, over: links, at: now)
        var absent: [MemberID] = []
        var wanted: [LinkID: [MemberID]] = [:]
        for other in roster.orderedIDs where other != member {
            guard let peer = peers[other], peer.status == .here else {
                absent.append(other)
                continue
            }
            let isLate = now >= peer.lateFrom(period, now)
            guard isLate || now >= peer.lapsingFrom(period) else { continue }
            let known = isLate ? links.direct(to: other) : peer.feed.link
            // Who was asked last and is still silent may not hear it either.
            let isFirst = peer.feed.asked.map { now - $0 > period.beforeMissing } ?? true
            let asked = isFirst ? known.flatMap { greeted.contains($0) ? $0 : nil } : nil
            guard let link = asked ?? greeted.randomElement(using: &random) else { continue }
            wanted[link, default: []].append(other)
            noteAsked(for: other, at: now)
        }
        var requests = following(wanted)
        if isRoundDue { requests += questions(about: absent, greeted, links, using: &random) }
        requests += probes(greeted, links, roster, at: now, using: &random)
        let next = roster.orderedIDs.compactMap { other in
            peers[other].flatMap { questionDue(about: $0, period, now) }
        }.min()
        rest(.asking, until: min(next ?? .never, lastRound + period * 2))
        return requests
    }

    private func following(_ wanted: [LinkID: [MemberID]]) -> [Effect] {
        wanted.keys.sorted().map {
            .send(.beaconRequest(wanted[$0] ?? [], follows: true), to: [$0])
        }
    }

    /// When somebody is next to be asked about a member, as far as time alone decides that.
    private func questionDue(about peer: Peer, _ period: Span, _ now: Moment) -> Moment? {
        switch peer.status {
        case .here: min(peer.lateFrom(period, now), peer.lapsingFrom(period))
        case .quiet: hearsNobody ? nil : peer.probeDue(period)
        case .gone: nil
        }
    }

    /// Asks somebody about all who are not here, and each itself where a link to it stands.
    private func questions(
        about absent: [MemberID], _ greeted: [LinkID], _ links: LinkTable,
        using random: inout SplitMix64
    ) -> [Effect] {
        guard !absent.isEmpty, let somebody = greeted.randomElement(using: &random) else {
            return []
        }
        let missing = Set(absent)
        var requests: [Effect] = []
        for id in greeted where id != somebody {
            if let other = links.links[id]?.member, missing.contains(other) {
                requests.append(.send(.beaconRequest([other], follows: false), to: [id]))
            }
        }
        return requests + [.send(.beaconRequest(absent, follows: false), to: [somebody])]
    }

    /// Asks up to three others for a fresh beacon of each quiet member, and the member itself where
    /// a link still stands (SWIM's indirect and direct probes), twice a period: half a large
    /// newsroom can fall silent at once.
    private mutating func probes(
        _ greeted: [LinkID], _ links: LinkTable, _ roster: Roster, at now: Moment,
        using random: inout SplitMix64
    ) -> [Effect] {
        guard !hearsNobody else { return [] }
        var wanted: [LinkID: [MemberID]] = [:]
        for other in roster.orderedIDs {
            guard let peer = peers[other], peer.status == .quiet,
                now >= peer.probeDue(roster.beaconPeriod)
            else { continue }
            let direct = greeted.filter { links.links[$0]?.member == other }
            let others = greeted.filter { links.links[$0]?.member != other }
                .shuffled(using: &random)
            for link in direct + others.prefix(NewsroomLimits.probedThrough) {
                wanted[link, default: []].append(other)
            }
            noteAsked(for: other, isProbe: true, at: now)
        }
        return following(wanted)
    }
}

extension Peer {
    /// From when on a beacon of a member who is here is late, and nobody was asked for it lately.
    fileprivate func lateFrom(_ period: Span, _ now: Moment) -> Moment {
        let late = ((heard ?? now) + period.beforeMissing).next
        return max(late, feed.asked.map { ($0 + period / 2).next } ?? late)
    }

    /// From when on a request for beacons that only a link brings will soon lapse.
    fileprivate func lapsingFrom(_ period: Span) -> Moment {
        guard !feed.isHeardByMulticast, let asked = feed.asked else { return .never }
        return (asked + period * (NewsroomLimits.feedBeacons - 2)).next
    }

    fileprivate func probeDue(_ period: Span) -> Moment {
        feed.probed.map { $0 + period / 2 } ?? .distantPast
    }
}

extension Span {
    /// How long after the last beacon the next one is missed, where this is their period.
    fileprivate var beforeMissing: Span { self * 3 / 2 }
}
