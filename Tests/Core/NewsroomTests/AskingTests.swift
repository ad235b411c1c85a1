import Newsroom
import Redux
import Replication
import Testing
import Wire

/// Asking a holder for its article, and answering the asker. The actions supply the time.
@Suite struct AskingTests {
    private let article: ArticleID
    private let founding = Founding.shared

    init() throws {
        article = try ArticleID("front-page")
    }

    /// Returns the store of the member at `place` in a newsroom of two. `fill` sets up its stored
    /// state.
    private func node(
        _ place: Int, at milliseconds: Int64 = 0, _ fill: (inout Boot) -> Void = { _ in }
    ) -> Store<NewsroomReducer> {
        let identity = founding.identities[place]
        let store = founding.store(of: identity, at: time(milliseconds))
        var boot = Boot(
            member: identity.member, newsroom: founding.newsroom, facts: founding.facts(2))
        fill(&boot)
        for effect in store.dispatch(TimedAction(at: time(milliseconds), .started(boot))) {
            if case .write(let write, let records) = effect {
                _ = store.dispatch(TimedAction(at: time(milliseconds), .written(write, records)))
            }
        }
        return store
    }

    private func time(_ milliseconds: Int64) -> Time {
        Time(monotonic: Moment(milliseconds: milliseconds), wall: .unknown)
    }

    /// Two stores that receive each other's multicasts immediately.
    private struct Pair {
        var holder: Store<NewsroomReducer>
        var asker: Store<NewsroomReducer>
        var isCut = false
        private(set) var told: [[Announcement]] = [[], []]
        private(set) var written: [[Record]] = [[], []]
        private(set) var replies: [Reply] = []
        private var pending: [(effect: Effect, place: Int)] = []
        private var isCarryingOut = false

        init(holder: Store<NewsroomReducer>, asker: Store<NewsroomReducer>) {
            self.holder = holder
            self.asker = asker
        }

        mutating func dispatch(_ action: Action, to place: Int, at milliseconds: Int64) {
            let stores = [holder, asker]
            let time = Time(
                monotonic: Moment(milliseconds: milliseconds), wall: .unknown)
            // Queue the resulting effects behind those that are still pending.
            pending += stores[place].dispatch(TimedAction(at: time, action)).map { ($0, place) }
            guard !isCarryingOut else { return }
            isCarryingOut = true
            while !pending.isEmpty {
                let next = pending.removeFirst()
                carryOut(next.effect, of: next.place, at: milliseconds)
            }
            isCarryingOut = false
        }

        private mutating func carryOut(_ effect: Effect, of place: Int, at milliseconds: Int64) {
            switch effect {
            case .notify(let what): told[place].append(what)
            case .answer(_, let reply): replies.append(reply)
            case .multicast(let message):
                guard !isCut else { return }
                let from = Endpoint(host: "10.0.0.\(place)", port: 7947)
                dispatch(.datagram(message, from: from), to: 1 - place, at: milliseconds)
            case .write(let write, let records):
                written[place] += records
                dispatch(.written(write, records), to: place, at: milliseconds)
            default: return
            }
        }

        mutating func ask(_ command: Command, of place: Int, at milliseconds: Int64) {
            dispatch(.command(RequestID(1), command), to: place, at: milliseconds)
        }

        mutating func pass(from start: Int64, until end: Int64) {
            for milliseconds in stride(from: start, through: end, by: 200) {
                for place in 0...1 { dispatch(.tick, to: place, at: milliseconds) }
            }
        }
    }

    /// Returns a pair in which the asker asked at 3,000 ms. The holder has 130 s to answer, and has
    /// been idle for two minutes by then.
    private func asked(
        _ message: Text? = nil, within: Span = .seconds(130),
        claiming details: ClaimDetails = ClaimDetails()
    ) -> Pair {
        var pair = Pair(holder: node(0), asker: node(1))
        link(&pair, LinkID(1), at: 10)
        pair.ask(.claim(article, details, offline: false), of: 0, at: 100)
        pair.pass(from: 200, until: 2_800)
        let question = AskParameters(message: message, within: within, session: nil)
        pair.ask(.ask(article, question), of: 1, at: 3_000)
        return pair
    }

    /// Opens a link and syncs both stores over it.
    private func link(_ pair: inout Pair, _ link: LinkID, at milliseconds: Int64) {
        for (place, other) in [(0, pair.asker), (1, pair.holder)] {
            let from = Endpoint(host: "10.0.0.\(1 - place)", port: 7947)
            pair.dispatch(
                .linkUp(link, other.state.member, from, isDialled: true), to: place,
                at: milliseconds)
            let hello = Hello(
                tag: founding.tag(
                    from: other.state.member, to: founding.identities[place].member),
                instance: other.state.node.instance,
                lamport: other.state.node.clock.now, factsDigest: other.state.facts.digest,
                port: 7947,
                digestHint: 0)
            pair.dispatch(.message(link, .hello(hello)), to: place, at: milliseconds + 10)
            let digest = other.state.log.replica.digest
            pair.dispatch(
                .message(link, .deltas(other.state.log.replica.deltas(for: Digest([:])))),
                to: place,
                at: milliseconds + 20)
            pair.dispatch(
                .message(link, .digest(digest, factsDigest: other.state.facts.digest)), to: place,
                at: milliseconds + 30)
        }
    }

    private func isHolder(_ place: Int, _ pair: Pair) -> Bool {
        [pair.holder, pair.asker].allSatisfy {
            $0.state.locking.claims.lock(of: article)?.claim.member
                == founding.identities[place].member
        }
    }

    private func words(_ pair: Pair) -> [Answer.AnswerKind] {
        pair.told[1].compactMap {
            if case .answered(let heard) = $0 { heard.answer.word } else { nil }
        }
    }

    private func questions(_ pair: Pair) -> [WaitEntry] {
        pair.told[0].compactMap {
            if case .asked(let waitRequest) = $0 { waitRequest } else { nil }
        }
    }

    @Test
    func `an idle holder is notified of an ask once, and loses the lock at its timeout`() throws {
        let message = try Text("please", limit: NewsroomLimits.messageBytes)
        var pair = asked(message)
        guard case .asked? = pair.replies.last else {
            Issue.record("\(pair.replies)")
            return
        }
        #expect(pair.holder.state.locking.line(of: article).count == 1, "whoever asks is in line")
        pair.pass(from: 3_200, until: 132_800)
        #expect(isHolder(0, pair))
        pair.pass(from: 133_000, until: 133_200)
        #expect(isHolder(1, pair), "nobody said a word")
        #expect(questions(pair).map(\.ask?.message) == [message])
        #expect(words(pair).isEmpty)
        let losses = pair.told[0].compactMap {
            if case .lost(let notice) = $0 { notice } else { nil }
        }
        #expect(losses.map(\.reason) == [.unanswered], "its editor hears of it")
        #expect(
            pair.told[1].contains {
                if case .given(_, pair.holder.state.member) = $0 { true } else { false }
            })
        #expect(
            pair.asker.state.locking.waitQueue.waits.isEmpty
                && pair.asker.state.locking.line(of: article).isEmpty)
    }

    @Test func `an ask stays open and counts down until the holder answers`() throws {
        let message = try Text("please", limit: NewsroomLimits.messageBytes)
        var pair = asked(message)
        #expect(pair.asker.state.locking.allOpenAsks.isEmpty, "it is not the asker's to answer")
        let waitRequest = try #require(pair.holder.state.locking.allOpenAsks.first)
        #expect(
            waitRequest.ask?.message == message && pair.holder.state.locking.allOpenAsks.count == 1)
        #expect(pair.holder.state.locking.timeLeft(for: waitRequest) == .seconds(130))
        pair.pass(from: 3_200, until: 4_400)
        #expect(pair.holder.state.locking.timeLeft(for: waitRequest) == .milliseconds(128_600))
        pair.ask(.answer(article, to: nil, .declined, nil), of: 0, at: 4_500)
        #expect(pair.holder.state.locking.allOpenAsks.isEmpty)
    }

    @Test func `an active holder keeps the lock at an ask's timeout, and answers busy`() {
        var pair = asked()
        pair.pass(from: 3_200, until: 4_000)
        pair.ask(.claim(article, ClaimDetails(), offline: false), of: 0, at: 4_100)
        pair.pass(from: 4_200, until: 134_000)
        #expect(isHolder(0, pair))
        #expect(words(pair) == [.busy])
        #expect(
            pair.asker.state.locking.waitQueue.waits.isEmpty,
            "who only asked, and is told no, waits no more")
    }

    @Test func `an ask's timeout is raised to the minimum, and an active holder keeps the lock`()
        throws
    {
        var pair = asked(within: .seconds(1))
        let waitRequest = try #require(pair.holder.state.locking.allOpenAsks.first)
        #expect(
            pair.holder.state.locking.timeLeft(for: waitRequest) == NewsroomLimits.minimumAskTimeout
        )
        pair.pass(from: 3_200, until: 32_800)
        #expect(isHolder(0, pair) && words(pair).isEmpty)
        pair.pass(from: 33_000, until: 34_000)
        #expect(isHolder(0, pair), "two minutes have not passed since the claim")
        #expect(words(pair) == [.busy])
    }

    @Test func `a save counts as activity, so an unanswered ask does not move the lock`() {
        var pair = asked()
        pair.pass(from: 3_200, until: 60_000)
        pair.dispatch(.checked(article), to: 0, at: 60_100)
        #expect(pair.holder.state.locking.activity(of: pair.holder.state.member)?.isIdle == false)
        pair.pass(from: 60_200, until: 134_000)
        #expect(isHolder(0, pair))
        #expect(words(pair) == [.busy])
    }

    @Test func `an agent's save is not activity, so an unanswered ask moves the lock`() throws {
        let agent = try Text("linter", limit: NewsroomLimits.agentBytes)
        var pair = asked(claiming: ClaimDetails(metadata: ClaimMetadata(agent: agent)))
        pair.pass(from: 3_200, until: 60_000)
        pair.dispatch(.checked(article), to: 0, at: 60_100)
        pair.pass(from: 60_200, until: 134_000)
        #expect(isHolder(1, pair))
    }

    @Test(arguments: [Answer.AnswerKind.declined, .later(.seconds(600))])
    func `a declined or postponed ask does not move the lock at its timeout`(
        word: Answer.AnswerKind
    ) {
        var pair = asked()
        pair.ask(.answer(article, to: nil, word, nil), of: 0, at: 3_100)
        pair.pass(from: 3_200, until: 134_000)
        #expect(isHolder(0, pair))
        #expect(words(pair) == [word])
        let stays = word != .declined
        #expect(pair.asker.state.locking.waitQueue.waits.isEmpty != stays)
        #expect(pair.holder.state.locking.line(of: article).isEmpty != stays)
        #expect(pair.holder.state.locking.openAsks(about: article).isEmpty)
        pair.ask(.release(article), of: 0, at: 134_100)
        #expect(isHolder(1, pair) == stays)
    }

    @Test func `a decline still reaches the asker if the holder restarts first`() throws {
        var pair = asked()
        pair.isCut = true
        pair.ask(.answer(article, to: nil, .declined, nil), of: 0, at: 3_100)
        #expect(words(pair).isEmpty)
        let mine = try #require(pair.holder.state.locking.claims.lock(of: article)?.claim)
        let answers = pair.written[0].compactMap {
            if case .ownAnswer(let answer) = $0 { answer } else { nil }
        }
        #expect(answers.count == 1)
        pair.holder = node(0, at: 4_000) { boot in
            boot.ceiling = pair.holder.state.node.clock.now
            boot.ownClaims = [mine]
            boot.ownAnswers = answers
        }
        pair.isCut = false
        link(&pair, LinkID(2), at: 4_010)
        pair.pass(from: 4_200, until: 134_000)
        #expect(isHolder(0, pair), "silence gives nothing away after a no")
        #expect(questions(pair).count == 1, "it is not asked again")
        #expect(words(pair) == [.declined])
        #expect(pair.written[0].contains(.forgetOwnAnswer(article, pair.asker.state.member)))
        #expect(
            pair.holder.state.locking.allOpenAsks.isEmpty
                && pair.asker.state.locking.waitQueue.waits.isEmpty)
    }

    @Test func `an answer is announced once, and stored until it is marked as seen`() throws {
        var pair = asked()
        pair.ask(.answer(article, to: nil, .declined, nil), of: 0, at: 3_100)
        pair.pass(from: 3_200, until: 9_000)
        #expect(words(pair) == [.declined])
        let answers = pair.asker.state.locking.claims.inbox.notices.values.compactMap {
            if case .answered(let heard) = $0.announcement { heard } else { nil }
        }
        let heard = try #require(answers.first)
        #expect(heard.by == pair.holder.state.member && heard.answer.word == .declined)
        #expect(pair.asker.state.locking.claims.unseen == [.answered(heard)])
        #expect(pair.written[1].contains(.answerHeard(heard)))
        let next = node(1, at: 9_000) { boot in
            boot.ceiling = pair.asker.state.node.clock.now
            boot.answers = [heard]
        }
        #expect(next.state.locking.claims.unseen == [.answered(heard)], "a restart forgets nothing")
        pair.ask(.see([heard.id]), of: 1, at: 9_100)
        #expect(
            pair.replies.last == .seen([heard.id]) && pair.asker.state.locking.claims.unseen.isEmpty
        )
        #expect(pair.written[1].last == .answerSeen(heard.answer.ask))
        pair.ask(.see([heard.id]), of: 1, at: 9_200)
        #expect(pair.replies.last == .seen([]))
    }

    @Test func `an editor who waited before asking stays in line after a decline`() {
        var pair = asked()
        pair.ask(.unwait(article), of: 1, at: 3_010)
        pair.ask(.wait(article, ClaimDetails(), isLasting: false), of: 1, at: 3_020)
        let question = AskParameters(message: nil, within: .seconds(2), session: nil)
        pair.ask(.ask(article, question), of: 1, at: 3_030)
        pair.ask(.answer(article, to: nil, .declined, nil), of: 0, at: 3_100)
        pair.pass(from: 3_200, until: 5_000)
        #expect(words(pair) == [.declined])
        #expect(pair.holder.state.locking.line(of: article).count == 1)
        #expect(pair.holder.state.locking.openAsks(about: article).isEmpty)
    }

    @Test func `granting an ask moves the lock, and invalid asks and answers are refused`() throws {
        var pair = asked()
        pair.ask(.answer(article, to: nil, nil, nil), of: 0, at: 3_100)
        pair.pass(from: 3_200, until: 3_600)
        #expect(isHolder(1, pair))
        let other = try ArticleID("other")
        let question = AskParameters(message: nil, within: .seconds(2), session: nil)
        for (command, place) in [
            (.ask(other, question), 0), (.ask(article, question), 1),
            (.answer(other, to: nil, .declined, nil), 0),
            (.answer(article, to: nil, .declined, nil), 0),
            (.answer(article, to: nil, .declined, nil), 1),
        ] as [(Command, Int)] {
            pair.ask(command, of: place, at: 3_700)
        }
        let lock = try #require(pair.asker.state.locking.claims.lock(of: article)?.claim)
        #expect(
            pair.replies.suffix(5) == [
                .free, .mine(lock), .free, .refused(lock, .heldByOther), .notAsked(lock),
            ])
    }
}
