internal import BylineClient
internal import Newsroom
internal import Replication

/// The answer to `byline why`.
extension Views {
    func explanation(of article: ArticleID, caveat: Caveat?) -> Explanation {
        let claim = state.locking.claims.lock(of: article)?.claim
        let decision = state.locking.claims.decision(of: article)
        let (outcome, permission) = permission(toSave: article)
        var sentences = claim.map(holding) ?? vacancy(of: article)
        if let claim, let decision {
            sentences.insert(reason(decision, for: claim), at: 1)
            sentences += decision.losers.map { loss(of: $0, to: claim) }
            sentences += decision.overlapping.map {
                "\(holder($0)) also worked on it meanwhile, so the holder's text may lack changes"
            }
        }
        sentences += state.locking.claims.pending(of: article).map {
            "the claim by \(holder(of: $0.claim)) is waiting for a majority"
        }
        let waiters = line(of: article).map { "\($0.who)" }
        if !waiters.isEmpty { sentences.append("in line: \(waiters.joined(separator: ", "))") }
        sentences += line(of: article).compactMap { waiter in
            waiter.message.map { "\(waiter.who) asked for it, \"\($0)\"" }
        }
        sentences += similarLocks(to: article) + [permission]
        if let caveat { sentences.append(caveat.text) }
        let lost = (decision?.losers ?? []).map {
            Explanation.LostClaim(
                holder: holder(of: $0), claim: "\($0.id)", term: $0.term.number,
                reason: $0.loss?.reason.map { .init($0) })
        }
        var explanation = Explanation(
            article: "\(article)", sentences: sentences, lock: lock(of: article),
            rule: decision.map { .init($0.rule) }, lost: lost, check: outcome)
        let terminal = terminalWording(about: "\(article)")
        if let lock = explanation.lock,
            let index = sentences.firstIndex(of: terminal.unsavedChanges(in: lock))
        {
            explanation.textTime = terminal.place(of: lock.changes?.since) {
                $0.unsavedChanges(in: lock)
            }
            explanation.textTime?.sentence = index
        }
        let words = wording(about: "\(article)")
        let absence = claim.flatMap { self.absence(ofHolder: $0, in: words) }
        explanation.editorText = words.join([
            words.text(of: explanation), absence,
            caveat.map { $0.editorText ?? words.t("Looking for colleagues…") },
        ])
        return explanation
    }

    private func holding(_ claim: Claim) -> [String] {
        let who = holder(of: claim)
        let since = ago(state.peers.localTime(claim.began, of: claim.member))
        let verb = who.isSelf && who.agent == nil ? "hold" : "holds"
        var sentences = [
            "\(who)\(awayRemark(claim.member)) \(verb) \(claim.article), claimed \(since) "
                + "(token \(claim.id.lamport.value))"
        ]
        if let handover = state.locking.handover(before: claim) {
            sentences.append(report(handover).text)
        }
        let words = Wording(terminalAbout: "\(claim.article)", now: timestamp(state.now.wall))
        if state.locking.claims.mayBeUnsaved(claim) {
            sentences.append(words.unsavedChanges(in: lock(claim)))
        }
        if let changes = claim.changes, changes.state == .saved {
            let time = ago(state.peers.localTime(changes.since, of: claim.member))
            sentences.append("the holder saved it \(time)")
        }
        if let absence = absence(ofHolder: claim, in: words) {
            sentences.append(absence)
        }
        return sentences
    }

    private func vacancy(of article: ArticleID) -> [String] {
        let recipient = state.locking.recipient(of: article).map {
            "it is reserved for \(holder($0)), who is next in line"
        }
        let saved = state.locking.claims.lastRevision(of: article).map {
            "\(author(of: $0, article)) saved the last revision, \($0.name), "
                + ago(state.peers.localTime($0.at, of: $0.member))
        }
        let note = state.locking.claims.lastClaim(of: article).flatMap { last in
            last.handoverNote.map { "\(holder(of: last)) left a note: \"\($0)\"" }
        }
        return ["nobody holds \(article)"] + [recipient, saved, note].compactMap(\.self)
    }

    private func reason(_ decision: Decision, for claim: Claim) -> String {
        let takeover =
            "the claim \(claim.takesBack == true ? "took the article back" : "was a take-over")"
            + saying(claim.reason)
        let stamps = ([decision.winner] + decision.losers.map(\.firstID)).map {
            "\($0.lamport.value) for \(holder($0.member))"
        }
        let tie =
            "the claims did not know of each other, and their Lamport stamps were "
            + "\(stamps.joined(separator: " and ")); "
        return switch decision.rule {
        case .unopposed: "there was no competing claim"
        case .takeover: takeover + ", which replaces the earlier holder's claim"
        case .highestTerm:
            "this claim has the highest term: it was made while the other holder was out of reach"
        case .heldFirst:
            "the holder had the article first, and the other claim was made out of reach"
        case .outlasted: "the other claim had been released when the machines met"
        case .established: tie + "the one that had been acknowledged by a majority wins"
        case .lowestStamp: tie + "the lowest stamp wins"
        case .lowestMember: tie + "with equal stamps, the lowest member key wins"
        case .stayedConnected: tie + "the holder who stayed connected wins"
        case .majority:
            (claim.isTakeover ? takeover + ", and " : "")
                + "a majority of the voters acknowledged \(claim.isTakeover ? "it" : "the claim")"
        }
    }

    private func loss(of loser: Claim, to winner: Claim) -> String {
        let how =
            switch loser.loss?.reason {
            case .tie: "lost that tie"
            case .outvoted: "did not get a majority"
            case .continued: "moved to another device"
            case .takenOver where winner.isTakeover: "was taken over"
            case nil where loser.isHeld: "is replaced, but that machine has not confirmed it yet"
            default: "was replaced"
            }
        return "the claim by \(holder(of: loser)) (token \(loser.id.lamport.value)) \(how)"
    }

    private func permission(toSave article: ArticleID) -> (CheckOutcome, String) {
        let no = "this machine may not save"
        let agent = state.locking.claims.lock(of: article)?.claim.agent
        return switch state.locking.claims.check(article, nil) {
        case .current where agent != nil:
            (.current, "only your agent may save, because it holds the article")
        case .current, .staleCopy:
            (
                .current,
                "this machine may save, because you hold the article and "
                    + (aloneNote
                        ?? (state.peers.connectivity == .alone
                            ? "have no colleagues" : "are connected to your colleagues"))
            )
        case .stale, .otherClaim, .orphaned: (.stale, no + ", because you do not hold the article")
        case .free: (.free, no + " until you claim the article")
        case .pending: (.pending, no + " until a majority has acknowledged your claim")
        case .unverified(let view, let uncertainty):
            (.unverified, no + ": " + explanation(of: uncertainty, about: view?.claim))
        }
    }
}
