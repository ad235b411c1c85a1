internal import BylineClient
internal import LocalAPI
internal import Newsroom
internal import Node
internal import Replication

extension LocalNewsroom {
    func check(_ article: String, _ request: CheckRequest) async throws(APIError) -> CheckAnswer {
        let article = try id(article)
        let claim = try claim(in: request)
        let token = try token(in: request) ?? claim?.lamport
        let revision = try revision(request.revision)
        let result = await node.check(article, revision: revision) {
            state -> Result<CheckAnswer, APIError> in
            let views = Views(state: state)
            let verdict: Result<Verdict, APIError> =
                if claim == nil, let token {
                    views.verdict(on: article, token: token, revision: revision)
                } else {
                    .success(state.locking.claims.check(article, claim, revision: revision))
                }
            return verdict.map { verdict in
                let verdict = request.revision == "" ? views.fromNoRevision(verdict) : verdict
                var answer = answer(verdict, token, revision, views)
                answer.connectivity = views.connectivity
                answer.lastContact =
                    state.peers.connectivity == .connected ? nil : views.lastContact
                if answer.outcome == .current {
                    answer.warning = views.warning(aboutCopy: revision, of: article)
                }
                return answer
            }
        }
        return try result.get()
    }

    private func token(in request: CheckRequest) throws(APIError) -> LamportStamp? {
        guard let token = request.token else { return nil }
        guard token <= LamportStamp.max.value else {
            throw .badRequest(
                "token \(token) is above the maximum of \(LamportStamp.max.value); use the token "
                    + "from the answer to your claim",
                field: "token")
        }
        return LamportStamp(clamping: token)
    }

    private func claim(in request: CheckRequest) throws(APIError) -> StampID? {
        guard let claim = try claimID(request.claim, field: "claim") else { return nil }
        if let token = request.token, token != claim.lamport.value {
            throw .badRequest(
                "token \(token) does not belong to this claim, whose token is "
                    + "\(claim.lamport.value); use the token and claim id from the same answer")
        }
        return claim
    }

    private func answer(
        _ verdict: Verdict, _ shown: LamportStamp?, _ revision: Text?, _ views: Views
    ) -> CheckAnswer {
        func answer(
            _ outcome: CheckOutcome, _ view: LockView, _ text: (Lock) -> String
        ) -> CheckAnswer {
            let lock = views.lock(view)
            return CheckAnswer(outcome, text(lock), lock: lock)
        }
        switch verdict {
        case .current(let view):
            // Scripts read the token from the last word.
            return answer(.current, view) {
                Wording.terminal.join([views.aloneNote, views.holding($0), token(of: $0)])
            }
        case .staleCopy(let view, let last):
            return answer(.staleCopy, view) {
                views.warning(aboutCopy: revision, of: view.claim.article)
                    ?? "\(views.holder(last.member)) saved revision \(last.name) of \($0.article), "
                    + "but your revision is empty. Give the one that your text is based on"
            }
        case .stale(let view): return answer(.stale, view) { stale(shown, $0, views) }
        case .otherClaim(let view):
            return answer(.stale, view) {
                """
                your claim does not hold the article: it is held by \($0.holder), whose claim also \
                has token \($0.token). Keep a separate copy of your text, and ask them before \
                you save it
                """
            }
        case .orphaned(let view):
            return answer(.orphaned, view) {
                "\(views.short($0.holder)) is offline. Claim \($0.article), or take it over, "
                    + "before you save it"
            }
        case .free:
            return CheckAnswer(
                .free, "nobody holds the article. Claim it before you save it", lock: nil)
        case .pending(let view):
            let lock = views.lock(view)
            return CheckAnswer(
                .pending,
                "the claim is waiting for \(Warnings.acks(lock.missing)). Save when you hold the "
                    + "article",
                lock: lock)
        case .unverified(let view, let uncertainty):
            return CheckAnswer(
                .unverified, views.explanation(of: uncertainty, about: view?.claim, token: shown),
                lock: view.map { views.lock($0) })
        }
    }

    private func token(of lock: Lock) -> String {
        "for scripts, the lock's token is \(lock.token)"
    }

    private func stale(_ shown: LamportStamp?, _ lock: Lock, _ views: Views) -> String {
        let shown = shown.map { "token \($0.value) is out of date" }
        let advice =
            lock.holder.isSelf
            ? "the article may have changed since. Keep a copy of your text, and reload the article"
            : "keep your text in a separate file, and ask the holder before you save the article"
        let current = shown == nil ? nil : token(of: lock);
        return Wording.terminal.join([shown, views.holding(lock), current, advice])
    }
}

extension Views {
    fileprivate func holding(_ lock: Lock) -> String {
        let verb = lock.holder.isSelf && lock.holder.agent == nil ? "hold" : "holds"
        return "\(short(lock.holder)) \(verb) \(lock.article)"
    }

    /// Corrects a verdict for a text that is based on no revision, and so lacks any recorded save.
    fileprivate func fromNoRevision(_ verdict: Verdict) -> Verdict {
        guard case .current(let view) = verdict,
            let last = state.locking.claims.lastRevision(of: view.claim.article)
        else { return verdict }
        return .staleCopy(view, last: last)
    }

    /// Checks a token that was given without its claim id.
    func verdict(
        on article: ArticleID, token: LamportStamp, revision: Text?
    ) -> Result<Verdict, APIError> {
        do throws(AmbiguousToken) {
            return .success(
                try state.locking.claims.check(article, token: token, revision: revision))
        } catch {
            let holders = error.claims.map { "\(holder($0.member))" }
            let problem =
                "token \(token.value) belongs to \(holders.count) claims of \(article), by "
                + "\(holders.joined(separator: " and ")); also give the claim id that came "
                + "with the token (--claim, or the field `claim`)"
            return .failure(.badRequest(problem, field: "claim"))
        }
    }
}
