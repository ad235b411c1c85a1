internal import BylineClient
internal import LocalAPI
internal import Newsroom
internal import Replication

extension LocalNewsroom {
    func check(_ article: String, _ request: LockRequest) async throws(APIError) -> CheckAnswer {
        let article = try id(article)
        let claim = try claim(in: request)
        let token = try token(in: request) ?? claim?.lamport
        let revision = try revision(request.revision)
        let result = await node.check(article) { state -> Result<CheckAnswer, APIError> in
            let views = Views(state: state)
            let verdict: Result<Verdict, APIError> =
                if claim == nil, let token {
                    views.verdict(on: article, token: token, revision: revision)
                } else {
                    .success(state.check(article, claim, revision: revision))
                }
            return verdict.map { answer($0, token, revision, views) }
        }
        return try result.get()
    }

    private func token(in request: LockRequest) throws(APIError) -> LamportStamp? {
        guard let token = request.token else { return nil }
        guard token <= LamportStamp.max.value else {
            throw .badRequest(
                "token \(token) is above the maximum of \(LamportStamp.max.value); use the token "
                    + "from the answer to your claim",
                field: "token")
        }
        return LamportStamp(clamping: token)
    }

    private func claim(in request: LockRequest) throws(APIError) -> StampID? {
        guard let name = request.claim else { return nil }
        guard let claim = StampID(name) else {
            throw .badRequest(
                "\"\(name.prefix(80))\" is no claim; show the one that was answered with the token")
        }
        if let token = request.token, token != claim.lamport.value {
            throw .badRequest(
                "token \(token) is not of this claim, whose token is \(claim.lamport.value); "
                    + "show the two that came together")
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
        case .current(let view): return answer(.current, view, holding)
        case .staleCopy(let view, let last):
            return answer(.staleCopy, view) { _ in
                views.warning(of: last, missedBy: revision, in: view.claim.article)
            }
        case .stale(let view): return answer(.stale, view) { stale(shown, $0) }
        case .otherClaim(let view):
            return answer(.stale, view) {
                "token \($0.token) is of another claim here, of \($0.holder); keep your text "
                    + "apart, and ask them before you save it"
            }
        case .orphaned(let view):
            return answer(.orphaned, view) {
                "\($0.holder) is gone, and anyone may claim \($0.article); claim it before you "
                    + "save it"
            }
        case .free:
            return CheckAnswer(
                .free, "nobody holds the article; claim it before you save it", lock: nil)
        case .pending(let view):
            let lock = views.lock(view)
            return CheckAnswer(
                .pending,
                "the claim waits for \(Warnings.acks(lock.missing)); save once it is held",
                lock: lock)
        case .unverified(let view, let doubt):
            return CheckAnswer(
                .unverified, words(for: doubt, shown, views.state),
                lock: view.map { views.lock($0) })
        }
    }

    private func holding(_ lock: Lock) -> String {
        let verb = lock.holder.isSelf ? "hold" : "holds"
        return "\(lock.holder) \(verb) \(lock.article) under token \(lock.token)"
    }

    private func stale(_ shown: LamportStamp?, _ lock: Lock) -> String {
        let shown = shown.map { "token \($0.value) is stale: " } ?? ""
        let advice =
            lock.holder.isSelf
            ? "save with that one" : "keep your text apart, and ask them before you save it"
        return "\(shown)\(holding(lock)); \(advice)"
    }

    private func words(
        for doubt: Doubt, _ shown: LamportStamp?, _ state: NewsroomState
    ) -> String {
        switch doubt {
        case .unheardClaim:
            let token = shown.map { " \($0.value)" } ?? ""
            return "this machine has not heard of token\(token) yet; ask again in a moment"
        case .cloned(let holder): return Warnings.clone(of: holder, in: state)
        case .cutOff:
            return "this machine hears too few others to know who holds the article now; save once "
                + "the network is back"
        case .mute:
            return "this machine's disk takes no writes, and the others may take it for gone; make "
                + "room on it, and save then"
        case .farAhead:
            return
                "the others take in nothing that this machine says, for its logical clock is far "
                + "ahead of theirs; see `byline status`"
        case .unwritten:
            return
                "this machine's disk takes no writes, and a restart would forget the claim; make "
                + "room on it, and save then"
        case .away:
            return "this machine was away and has not heard yet who holds the article now; ask "
                + "again in a moment"
        }
    }
}

extension Views {
    /// The verdict on a token that came without its claim.
    func verdict(
        on article: ArticleID, token: LamportStamp, revision: Text?
    ) -> Result<Verdict, APIError> {
        do throws(AmbiguousToken) {
            return .success(try state.check(article, token: token, revision: revision))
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
