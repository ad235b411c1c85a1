internal import BylineClient
internal import Foundation
internal import Newsroom
internal import Replication
internal import Synchronization

extension OpenEnum {
    /// Converts one of the core's enum cases. The API uses the same raw values.
    init(_ word: some RawRepresentable<String>) { self.init(rawValue: word.rawValue) }
}

/// The core's values as the local API shows them. It is a class because copying the state is slow.
final class Views: Sendable {
    let state: NewsroomState
    let people: People
    /// The names of all members, by which a text tells namesakes apart.
    let names: [Wording.Member]
    /// The files that the folder watcher has found open on machines without Byline.
    let openOutside: [FolderReport.OpenOutside]

    init(state: NewsroomState, openOutside: [FolderReport.OpenOutside] = []) {
        self.state = state
        self.openOutside = openOutside
        (people, names) = Self.names(in: state)
    }

    /// The members' names, cached by the digest of the facts. Facts rarely change, and every event
    /// names a member.
    private static let known = Mutex<(digest: Bytes32, names: (People, [Wording.Member]))?>(nil)

    private static func names(in state: NewsroomState) -> (People, [Wording.Member]) {
        known.withLock { known in
            if let known, known.digest == state.facts.digest { return known.names }
            let people = People(state.facts)
            let all = state.roster.orderedIDs.map {
                (people.editor($0) ?? "", people.names(of: $0)?.device.description ?? "")
            }
            known = (state.facts.digest, (people, all))
            return (people, all)
        }
    }

    func holder(_ id: MemberID, agent: String? = nil) -> Holder {
        Holder(
            member: "\(id)", editor: people.editor(id) ?? "a former member",
            device: people.names(of: id)?.device.description ?? "unknown",
            isSelf: id == state.member, kind: kind(id), agent: agent)
    }

    /// Returns the author of a claim: its member, or an agent on that member's machine.
    func holder(of claim: Claim) -> Holder {
        holder(claim.member, agent: claim.agent?.description)
    }

    private func kind(_ id: MemberID) -> Kind {
        people.names(of: id)?.isAgent == true ? .agent : .person
    }

    func lock(_ view: LockView) -> Lock {
        lock(
            view.claim, .init(view.condition), view.isEstablished,
            view.seenBy.map { SeenBy(count: $0, of: view.membersHere) }
                ?? leastSeenBy(view.claim, of: view.membersHere),
            line: line(of: view.claim.article))
    }

    /// Returns the members waiting for the article, in queue order.
    func line(of article: ArticleID) -> [Waiter] {
        state.locking.line(of: article).map { waitRequest in
            var waiter = Waiter(
                who: holder(waitRequest.member, agent: waitRequest.agent?.description),
                note: waitRequest.note?.description, asks: waitRequest.ask != nil)
            if [waitRequest.member, state.heldClaim(of: article)?.member].contains(state.member) {
                waiter.message = waitRequest.ask?.message?.description
                waiter.askedAt = state.locking.arrival(of: waitRequest).map(timestamp)
                waiter.expectedAt = state.locking.promisedTime(for: waitRequest).map(timestamp)
            }
            return waiter
        }
    }

    /// Returns the lock for a claim. The lock is unverified if the claim no longer decides, which
    /// can happen while the response waits for a disk write.
    func lock(_ claim: Claim) -> Lock {
        if let view = state.locking.claims.lock(of: claim.article), view.claim.id == claim.id {
            return lock(view)
        }
        return lock(claim, .unverified, false)
    }

    /// Returns the lock for a pending claim. Only the claimant knows which acks are missing.
    func lock(_ view: PendingView) -> Lock {
        lock(
            view.claim, .pending, false,
            missing: view.missing.map { count in
                // The claimant's own ack only waits for her disk.
                let others = view.waitingFor.filter { $0 != state.member }
                let count = others.count < view.waitingFor.count ? max(1, count - 1) : count
                let members = others.map { holder($0) }
                    .sorted { ($0.editor, $0.device) < ($1.editor, $1.device) }
                return MissingAcks(count: count, members: members)
            })
    }

    private func lock(
        _ claim: Claim, _ condition: LockState, _ isEstablished: Bool,
        _ seenBy: SeenBy? = nil, missing: MissingAcks? = nil, line: [Waiter] = []
    ) -> Lock {
        var lock = Lock(
            article: claim.article.description, desk: claim.desk?.description,
            title: claim.title?.description, state: condition, holder: holder(of: claim),
            term: claim.term.number, token: claim.id.lamport.value, claim: "\(claim.id)",
            since: timestamp(state.peers.localTime(claim.began, of: claim.member)),
            note: claim.note?.description,
            established: isEstablished,
            seenBy: seenBy ?? leastSeenBy(claim, of: state.peers.membersHere.count),
            missing: missing,
            reason: claim.reason?.description,
            activity: activity(state.locking.activity(of: claim.member)),
            lastActive: state.locking.lastActive(claim.member).map(timestamp),
            lastRevision: state.locking.claims.lastRevision(of: claim.article).map {
                revision($0, of: claim.article)
            }, line: line)
        lock.changes = state.locking.changes(under: claim).map { changes($0, of: claim.member) }
        lock.handover = state.locking.handover(before: claim).map(report)
        lock.away = away(claim.member)
        if claim.member == state.member {
            let lifetime = state.locking.lifetime(of: claim)
            if lifetime != .whileOpen { lock.lasting = true }
            if lifetime == .untilOpened { lock.untilOpened = true }
        }
        if claim.isReserved { lock.reserved = true }
        lock.opaqueContext = claim.context.map { OpaqueContext(JSONText(checked: $0)) }
        return lock
    }

    /// Returns a lower bound on the members that have seen a claim, since acks go only to the
    /// holder. It counts this node, the claimant and the signers of the certificate.
    private func leastSeenBy(_ claim: Claim, of membersHere: Int) -> SeenBy {
        let signers = claim.certificate?.acks.map(\.member) ?? []
        let others = Set(signers + [claim.member]).count {
            $0 != state.member && state.peers[$0]?.status == .here
        }
        return SeenBy(atLeast: min(1 + others, membersHere), of: membersHere)
    }

    private func activity(_ activity: Activity?) -> ActivityState? {
        activity.map { $0.isIdle ? .idle : .active }
    }

    func lock(of article: ArticleID) -> Lock? {
        state.locking.claims.lock(of: article).map { lock($0) }
    }

    /// Returns the article's lock, or else its first pending claim.
    func lockOrPending(of article: ArticleID) -> Lock? {
        lock(of: article) ?? state.locking.claims.pending(of: article).first.map { lock($0) }
    }

    /// Returns the locks and pending claims of a desk, or of all articles if `desk` is nil.
    func locks(desks: [String] = [], among articles: [ArticleID]? = nil) -> [Lock] {
        let wanted = articles ?? state.contests.keys.sorted()
        let all = wanted.flatMap { locks(of: $0) }
        return desks.isEmpty
            ? all : all.filter { lock in desks.contains { $0.isSameDesk(as: lock.desk) } }
    }

    /// The articles that this member holds or claims.
    var ownArticles: [ArticleID] {
        state.contests.keys.filter { state.claim(of: $0, by: state.member)?.isHeld == true }
            .sorted()
    }

    /// Returns the article's lock and its pending claims.
    func locks(of article: ArticleID) -> [Lock] {
        (lock(of: article).map { [$0] } ?? [])
            + state.locking.claims.pending(of: article).map { lock($0) }
    }

    /// Returns this member's pending claim of an article.
    func ownPending(of article: ArticleID) -> Lock? {
        state.locking.claims.pending(of: article).first { $0.claim.member == state.member }.map {
            lock($0)
        }
    }

    func presence(
        _ view: PresenceView, editing: [ArticleID]? = nil
    ) -> BylineClient.Presence {
        let editing = editing ?? view.editing
        let member = view.member.id
        // A machine without a person or an article, such as an always-on member, is neither active
        // nor idle.
        let isUnattended =
            state.membership.isAgent(member) && view.editing.isEmpty
            && view.activity?.viewing.isEmpty != false
        var presence = BylineClient.Presence(
            holder(member), state: .init(view.status), editing: editing.map(\.description),
            lastHeard: lastSeen(view).map(timestamp),
            activity: isUnattended ? nil : activity(view.activity),
            lastActive: isUnattended ? nil : state.locking.lastActive(member).map(timestamp),
            viewing: view.activity?.viewing.map(\.description) ?? [], agents: agents(editing),
            role: state.roster.members[member]?.role.rawValue, isOwn: isOwn(member))
        presence.away = away(member)
        presence.person = "\(person(of: member))"
        presence.host = state.roster.members[member]?.host?.description
        let folders = state.locking.folders(of: member).map(\.description)
        presence.folders = folders.isEmpty ? nil : folders
        let reports = editing.compactMap { article in
            state.heldClaim(of: article).flatMap(state.locking.changes(under:))
                .map { ("\(article)", changes($0, of: member)) }
        }
        if !reports.isEmpty { presence.changes = Dictionary(reports) { first, _ in first } }
        return presence
    }

    /// Returns when a member was last heard or, if that is later, when it claimed one of its
    /// articles. This machine may have learned of that claim from somebody else. The result is only
    /// for display, because it depends on the member's clock.
    func lastSeen(_ view: PresenceView) -> WallTime? {
        guard view.status != .here else { return view.heard }
        let claims = view.editing.compactMap(state.heldClaim(of:))
        let times = claims.map { state.peers.localTime($0.began, of: $0.member) }
        return (times.filter { $0 <= state.now.wall } + [view.heard].compactMap(\.self)).max()
    }

    /// Returns the agents that hold any of these articles, sorted by name.
    private func agents(_ articles: [ArticleID]) -> [BylineClient.Presence.AgentWork] {
        var work: [String: [String]] = [:]
        for article in articles {
            guard let agent = state.heldClaim(of: article)?.agent else { continue }
            work[agent.description, default: []].append(article.description)
        }
        return work.sorted { $0.key < $1.key }
            .map { BylineClient.Presence.AgentWork(agent: $0.key, editing: $0.value) }
    }

    /// Returns the members editing a desk's articles, with those articles, or all members if `desk`
    /// is nil.
    func presence(desks: [String] = []) -> [BylineClient.Presence] {
        state.locking.presence.compactMap { view in
            guard !desks.isEmpty else { return presence(view) }
            let editing = view.editing.filter { article in
                let desk = state.heldClaim(of: article)?.desk
                return desks.contains { $0.isSameDesk(as: desk?.description) }
            }
            return editing.isEmpty ? nil : presence(view, editing: editing)
        }
    }

    var peerVersions: [PeerVersion] {
        state.roster.orderedIDs.filter { $0 != state.member }.map {
            PeerVersion(
                holder($0), version: state.log.software(of: $0), tooOld: state.peers.isTooOld($0))
        }
    }

    func timestamp(_ wall: WallTime) -> Timestamp {
        Timestamp(milliseconds: wall.millisecondsSinceEpoch)
    }
}
