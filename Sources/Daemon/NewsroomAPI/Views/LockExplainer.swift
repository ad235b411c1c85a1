internal import BylineClient
internal import Newsroom
internal import Replication

/// Writes the sentences of `byline why`.
struct LockExplainer {
    let views: Views
    let article: ArticleID
    /// Whether to name tokens and machines, and to say what is usually not worth saying.
    let isVerbose: Bool

    private var state: NewsroomState { views.state }
    private var claims: ClaimLayer { views.state.locking.claims }

    private var words: Wording {
        Wording(
            terminalAbout: "\(article)", now: views.timestamp(state.now.wall),
            members: isVerbose ? [] : views.names)
    }

    var sentences: [String] {
        let claim = claims.lock(of: article)?.claim
        var sentences = claim.map(holding) ?? vacancy
        if let claim, let decision = claims.decision(of: article) {
            sentences.insert(contentsOf: reasons(for: decision, claim), at: 1)
            sentences += decision.losers.compactMap { loss(of: $0, to: claim) }
            sentences += decision.overlapping.map {
                "\(name($0)) also worked on it meanwhile, so the holder's text may lack changes"
            }
        }
        sentences += claims.pending(of: article).map {
            "\(claimName($0.claim)) is waiting for a majority"
        }
        let line = views.line(of: article)
        if !line.isEmpty {
            sentences.append(
                "waiting for it: " + line.map { words.name($0.who) }.joined(separator: ", "))
        }
        sentences += line.compactMap { waiter in
            waiter.message.map { "\(words.name(waiter.who)) asked for it, saying \"\($0)\"" }
        }
        return sentences + views.similarLocks(to: article) + [permission.text]
    }

    /// Returns where the sentences name a time of day, so that a client can show it in its zone.
    func time(in sentences: [String]) -> TextTime? {
        guard let lock = views.lock(of: article) else { return nil }
        func sentence(_ words: Wording) -> String {
            isVerbose ? words.unsavedChanges(in: lock) : tenure(of: lock, in: words)
        }
        guard let index = sentences.firstIndex(of: sentence(words).withoutControls) else {
            return nil
        }
        var place = words.place(of: isVerbose ? lock.changes?.since : lock.since, in: sentence)
        place?.sentence = index
        return place
    }

    private func name(_ member: MemberID) -> String { words.name(views.holder(member)) }

    private func claimName(_ claim: Claim) -> String {
        let who = views.holder(of: claim)
        return who.isSelf && who.agent == nil ? "your claim" : "the claim by \(words.name(who))"
    }

    private func tenure(of lock: Lock, in words: Wording) -> String {
        let isYou = lock.holder.isSelf && lock.holder.agent == nil
        let who = words.holder(of: lock)
        guard isVerbose else {
            return
                "\(who) \(isYou ? "have" : "has") held \(article) since \(words.time(lock.since))"
        }
        return "\(who) \(isYou ? "hold" : "holds") \(article), claimed \(words.ago(lock.since)) "
            + "(token \(lock.token))"
    }

    private func holding(_ claim: Claim) -> [String] {
        let lock = views.lock(claim)
        var sentences = [tenure(of: lock, in: words)]
        if lock.reserved == true, !claims.isReservedWhileOffline(claim) {
            sentences.append(
                "it is reserved, so it does not become free while its holder is offline")
        }
        if let handover = isVerbose ? lock.handover : lock.notableHandover {
            sentences.append(words.text(of: handover))
        }
        let absence = views.absence(ofHolderOf: article)
        if lock.isUnsaved, isVerbose || absence == nil {
            sentences.append(
                isVerbose ? words.unsavedChanges(in: lock) : words.unsavedState(of: lock))
        }
        if let changes = lock.changes, changes.state == .saved {
            sentences.append("\(words.name(lock.holder)) saved it \(words.ago(changes.since))")
        }
        let rest = [
            absence.map { words.text(of: $0, from: lock) },
            views.doubtWhileAlone(about: claim, in: words),
        ]
        return sentences + rest.compactMap(\.self)
    }

    private var vacancy: [String] {
        let recipient = state.locking.recipient(of: article).map { "it goes to \(name($0)) next" }
        let saved = claims.lastRevision(of: article).map {
            "\(views.author(of: $0, article)) saved the last revision, \($0.name), "
                + views.ago(state.peers.localTime($0.at, of: $0.member))
        }
        let note = claims.lastClaim(of: article).flatMap { last in
            last.handoverNote.map { "\(words.name(views.holder(of: last))) left a note: \"\($0)\"" }
        }
        return ["nobody holds \(article)"] + [recipient, saved, note].compactMap(\.self)
    }

    private func reasons(for decision: Decision, _ claim: Claim) -> [String] {
        let winner = words.name(views.holder(of: claim))
        let others = decision.losers.filter { $0.loss?.reason != .continued }.map(\.member)
        let losers = others.map(name).joined(separator: " and ")
        let were = others.count > 1 || others == [state.member] ? "were" : "was"
        let taken = decision.losers.first { claim.tookOver(from: $0) && $0.member != claim.member }
        let takeover =
            "\(winner) took it \(claim.takesBack ? "back" : "over")"
            + (taken.map { " from \(name($0.member))" } ?? "") + views.saying(claim.reason)
        let claimants = [decision.winner] + decision.losers.map(\.firstID)
        let stamps = claimants.map { "\($0.lamport.value) for \(name($0.member))" }
            .joined(separator: ", ")
        let details = isVerbose ? ["the Lamport stamps were \(stamps)"] : []
        let tie = tie(between: claimants.map(\.member))
        switch decision.rule {
        case .unopposed: return isVerbose ? ["there was no competing claim"] : []
        case .takeover: return [takeover]
        case .highestTerm:
            return (others.isEmpty ? [] : ["\(winner) claimed it while \(losers) \(were) offline"])
                + (isVerbose ? ["this claim has the highest term"] : [])
        case .heldFirst:
            return ["\(winner) already held it when \(losers) claimed it while offline"]
        case .outlasted: return ["the other claim had been released when the machines met"]
        case .established:
            return [tie, "the claim that a majority had already confirmed wins"] + details
        case .stayedConnected: return [tie, "the holder who stayed connected wins"] + details
        case .lowestStamp: return [tie, "the lowest Lamport stamp wins: \(stamps)"]
        case .lowestMember:
            return [tie, "the Lamport stamps are equal, so the lowest member key wins: \(stamps)"]
        case .majority:
            return (claim.isTakeover ? [takeover] : [])
                + (isVerbose ? ["a majority of the voters acknowledged the claim"] : [])
        }
    }

    private func tie(between members: [MemberID]) -> String {
        let count = members.count == 2 ? "both" : "all"
        if members.contains(state.member) {
            return "you \(count) claimed it before your machines heard of each other"
        }
        return "\(members.map(name).joined(separator: " and ")) \(count) claimed it before their "
            + "machines heard of each other"
    }

    private func loss(of loser: Claim, to winner: Claim) -> String? {
        let how: String
        switch loser.loss?.reason {
        case .tie where isVerbose: how = "lost that tie"
        case .outvoted: how = "did not get a majority"
        case .continued: how = "moved to another machine"
        case nil where loser.isHeld && !isVerbose:
            return "\(name(loser.member)) may not know of that yet"
        case nil where loser.isHeld: how = "is replaced, but that machine has not confirmed it yet"
        case _ where !isVerbose: return nil
        case .takenOver where winner.isTakeover: how = "was taken over"
        default: how = "was replaced"
        }
        let token = isVerbose ? " (token \(loser.id.lamport.value))" : ""
        return "\(claimName(loser))\(token) \(how)"
    }

    var permission: (outcome: CheckOutcome, text: String) {
        let no = "you cannot save it"
        let agent = claims.lock(of: article)?.claim.agent
        return switch claims.check(article, nil) {
        case .current where agent != nil:
            (.current, "only your agent may save, because it holds the article")
        case .current, .staleCopy:
            (
                .current,
                words.join(["you can save it", views.aloneNote])
            )
        case .stale, .otherClaim, .orphaned: (.stale, no + ", because you do not hold it")
        case .free: (.free, no + " until you claim it")
        case .pending: (.pending, no + " until a majority has confirmed your claim")
        case .unverified(let view, let uncertainty):
            (
                .unverified,
                words.join([no, views.explanation(of: uncertainty, about: view?.claim, as: "it")])
            )
        }
    }
}
