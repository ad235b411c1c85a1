internal import Replication

extension FailureDetector {
    /// Returns requests for late beacons, for the beacons of members that are heard only over a
    /// link, and periodically for those of absent members.
    mutating func requests(
        over links: LinkTable, _ roster: Roster, at now: Moment, using random: inout SplitMix64
    ) -> [Effect] {
        guard watch.isDue(.asking, at: now) else { return [] }
        let greeted = links.greeted()
        guard !greeted.isEmpty else { return [] }
        let period = roster.beaconPeriod
        let isRoundDue = beginRound(every: period * 2, over: links, at: now)
        var absent: [MemberID] = []
        var late: [LinkID: [MemberID]] = [:]
        var unheard: [LinkID: [MemberID]] = [:]
        for other in roster.orderedIDs where other != member {
            guard let peer = peers[other], peer.status == .here else {
                absent.append(other)
                continue
            }
            let isLate = now >= peer.lateFrom(period, now)
            guard isLate || now >= peer.renewalDeadline(period) else { continue }
            let known = isLate ? links.direct(to: other) : peer.feed.link
            // If the last request got no answer, that peer may not hear the member either.
            let isFirst = peer.feed.asked.map { now - $0 > period.beforeMissing } ?? true
            let asked = isFirst ? known.flatMap { greeted.contains($0) ? $0 : nil } : nil
            guard let link = asked ?? greeted.randomElement(using: &random) else { continue }
            let subscribes = peer.feed.needsSubscription(roster, at: now)
            if subscribes {
                unheard[link, default: []].append(other)
            } else {
                late[link, default: []].append(other)
            }
            recordRequest(for: other, subscribes: subscribes, at: now)
        }
        var requests = asking(for: late, follows: false) + asking(for: unheard, follows: true)
        if isRoundDue { requests += absenceRequests(about: absent, greeted, links, using: &random) }
        requests += probes(greeted, links, roster, at: now, using: &random)
        let next = roster.orderedIDs.compactMap { other in
            peers[other].flatMap { requestDeadline(about: $0, period, now) }
        }.min()
        postponeScan(.asking, until: min(next ?? .never, lastRound + period * 2))
        return requests
    }

    private func asking(for wanted: [LinkID: [MemberID]], follows: Bool) -> [Effect] {
        wanted.keys.sorted().map {
            .send(.beaconRequest(wanted[$0] ?? [], follows: follows), to: [$0])
        }
    }

    /// Returns when the passage of time alone next requires a request about a member.
    private func requestDeadline(about peer: Peer, _ period: Span, _ now: Moment) -> Moment? {
        switch peer.status {
        case .here: min(peer.lateFrom(period, now), peer.renewalDeadline(period))
        case .quiet: hearsNobody ? nil : peer.probeDue(period)
        case .gone: nil
        }
    }

    /// Asks one random peer about all absent members, and asks each directly if a link to it is up.
    private func absenceRequests(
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

    /// Asks up to three peers for a fresh beacon of each quiet member, and the member itself if a
    /// link is still up (SWIM's indirect and direct probes). Probes are limited to two per period,
    /// because half of a large newsroom can fall silent at once.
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
            recordRequest(for: other, subscribes: true, isProbe: true, at: now)
        }
        return asking(for: wanted, follows: true)
    }
}

extension Peer {
    /// Returns when a present member's beacon becomes late and the last request is no longer
    /// recent.
    fileprivate func lateFrom(_ period: Span, _ now: Moment) -> Moment {
        let late = ((heard ?? now) + period.beforeMissing).next
        return max(late, feed.asked.map { ($0 + period / 2).next } ?? late)
    }

    /// Returns when to renew the subscription to beacons that arrive only over a link.
    fileprivate func renewalDeadline(_ period: Span) -> Moment {
        guard !feed.isHeardByMulticast, let asked = feed.asked else { return .never }
        return (asked + period * (NewsroomLimits.feedBeacons - 2)).next
    }

    fileprivate func probeDue(_ period: Span) -> Moment {
        feed.probed.map { $0 + period / 2 } ?? .distantPast
    }
}

extension Span {
    /// The time after which a beacon counts as missed, if this span is the beacon period.
    fileprivate var beforeMissing: Span { self * 3 / 2 }
}
