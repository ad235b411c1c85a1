import BylineClient
import Foundation
import LocalAPI
import Replication
import Testing

@testable import Newsroom
@testable import NewsroomAPI
@testable import NewsroomClaims
@testable import NewsroomLocking
@testable import NewsroomValues
@testable import Simulator

/// The daemon's messages for every event and every reply to a command.
@Suite struct SentenceTests {
    private let views: Views
    /// Editor 1's claim, as Editor 0's daemon knows it.
    private let claim: Claim
    private let word: Text
    private let fact: Fact
    /// The fact with which this member replaced another member's key.
    private let rekeying: Fact

    private var article: ArticleID { claim.article }
    private var me: MemberID { views.state.member }

    init() throws {
        let article = try ArticleID("budget")
        word = try Text("deadline", limit: 64)
        var options = Options(seed: 1, faults: .none)
        options.knowsAddresses = true
        let simulation = Simulation(options)
        simulation.found(members: 4)
        simulation.run(.seconds(5))
        var random = SplitMix64(seed: 1)
        let former = simulation.hosts[3].member
        _ = simulation.rekey(former, by: simulation.hosts[0], using: &random)
        simulation.ask(
            .claim(article, ClaimDetails(reason: word), offline: false), simulation.hosts[1])
        simulation.run(.seconds(1))
        views = Views(state: try #require(simulation.hosts[0].process?.state))
        claim = try #require(views.state.locking.claims.lock(of: article)?.claim)
        fact = try #require(views.state.facts.ordered.first)
        rekeying = try #require(views.state.facts.removal(of: former))
    }

    private func save(by member: MemberID) -> Save {
        let base = Newsroom.Revision.Base(name: article.text, lamport: nil)
        let revision = Newsroom.Revision(name: word, member: member, at: .unknown, base: base)
        return Save(article: article, revision: revision, reporter: member, learned: .unknown)
    }

    // MARK: Events

    /// Lists each kind of announcement with its message. The switch must cover any new kind.
    private func next(after last: Announcement?) -> (Announcement, String?)? {
        let holder = "Editor 1 on host-1"
        let ask = Ask(lamport: claim.id.lamport, message: word, within: .seconds(600))
        switch last {
        case nil: return (.claimed(claim), "\(holder) claimed budget")
        case .claimed?:
            let news = "\(holder) also worked on budget while you held it"
            let advice = "check that your text has their changes before you save"
            return (.overlapped(claim, at: .unknown), "\(news); \(advice)")
        case .overlapped?: return (.released(claim), "budget was released; it is free")
        case .released?:
            return (
                .uncertified(claim),
                "the claim of budget by \(holder) needs a majority again; nobody holds it "
                    + "until then"
            )
        case .uncertified?:
            return (.offered(claim, to: me), "budget was released, and goes to you")
        case .offered?:
            return (.given(claim, by: claim.member), "\(holder) handed budget over to you")
        case .given(_, by: .some)?:
            return (.given(claim, by: nil), "you waited for budget, and it is your turn")
        case .given?:
            let waitRequest = WaitEntry(
                article: article, lamport: claim.id.lamport, member: claim.member, ask: ask)
            return (
                .asked(waitRequest),
                "\(holder) asks you for budget, \"deadline\"; if you stay idle and don't answer "
                    + "within 10 min, the lock passes to them"
            )
        case .asked?:
            let text = "\(holder) declines to hand over budget, \"deadline\""
            return (.answered(heard(.declined)), text)
        case .answered(let heard)? where heard.answer.word == .declined:
            let text = "\(holder) did not answer, and may be working on budget, \"deadline\""
            return (.answered(self.heard(.busy)), text)
        case .answered(let heard)? where heard.answer.word == .busy:
            return (
                .answered(self.heard(.later(.seconds(600)))),
                "\(holder) will hand over budget in 10 min, \"deadline\""
            )
        case .answered?: return (.line(article), "in line for budget: nobody")
        case .line?:
            return (
                .taken(claim, from: claim), "\(holder) took budget over, saying \"deadline\""
            )
        case .taken?: return (.pending(claim), nil)
        case .pending?: return (.withdrawn(claim), "\(holder) has withdrawn a claim of budget")
        case .withdrawn?:
            let notice = Notice(
                claim: StampID(lamport: claim.id.lamport, member: me), article: article,
                winner: claim, reason: .tie, at: .unknown)
            return (.lost(notice), "you lost budget: \(holder) had claimed it too")
        case .lost?:
            return (
                .cloned(DuplicateNotice(id: claim.id, at: .unknown)),
                "two machines are using the key of \(holder), at 10.0.0.2, probably because a "
                    + "home directory or a disk was copied. Their locks are unverified. On the "
                    + "copy, stop bylined, move its home directory aside and join again with a "
                    + "new code; the original resumes 20 s later"
            )
        case .cloned?:
            return (
                .forked(claim.member),
                "\(holder) signed two different entries with the same version. The cause may be "
                    + "a virtual machine that was copied while running, or a malicious program. "
                    + "Check whether a copy is running. If nobody knows of one, ask an admin to "
                    + "replace that member's key"
            )
        case .forked?:
            return (
                .revisionForked(RevisionFork(own: save(by: me), other: save(by: claim.member))),
                "you saved revision deadline of budget and \(holder) saved deadline, both from "
                    + "revision budget; compare the two, because one may lack the other's changes"
            )
        case .revisionForked?:
            return (
                .inviteOverused(by: [me, claim.member]),
                "an invite was used by more machines than it allows: you, \(holder); an admin "
                    + "should remove any machine that nobody recognises"
            )
        case .inviteOverused?:
            return (
                .unverified(claim),
                "budget is unverified: this machine cannot tell whether Editor 1 on host-1 holds it"
            )
        case .unverified?:
            return (.verified(claim), "budget is verified: Editor 1 on host-1 holds it")
        case .verified?: return (.caughtUp, "your daemon is in sync with the newsroom")
        case .caughtUp?:
            return (
                .moved(article, of: SessionID(high: 0, low: 1), to: .elsewhere),
                "budget has moved to another of your sessions until that session ends"
            )
        case .moved?: return (.orphaned(claim), "\(holder) is gone; anyone may claim budget")
        case .orphaned?: return (.restored(claim), "\(holder) is back with budget")
        case .restored?: return (.memberHere(claim.member), "\(holder) is here")
        case .memberHere?: return (.memberGone(claim.member), "\(holder) is gone")
        case .memberGone?:
            let grant = Fact(
                id: fact.id, author: claim.member, lamport: claim.id.lamport,
                body: .grant(Grant(member: me)), statement: fact.statement)
            return (.membership(me, grant), "\(holder) made you an admin")
        case .membership(_, let last)? where last.body == .grant(Grant(member: me)):
            let removal = Fact(
                id: fact.id, author: me, lamport: claim.id.lamport,
                body: .removal(Removal(member: claim.member, remains: [], reason: word)),
                statement: fact.statement)
            return (
                .membership(claim.member, removal),
                "you removed \(holder) from the newsroom, saying \"deadline\""
            )
        case .membership(_, rekeying)?:
            let departure = Fact(
                id: fact.id, author: claim.member, lamport: claim.id.lamport,
                body: .removal(Removal(member: claim.member, remains: [])),
                statement: fact.statement)
            return (.membership(claim.member, departure), "\(holder) left the newsroom")
        case .membership(_, let last)? where last.author == me:
            guard case .removal(let removal) = rekeying.body else { return nil }
            return (
                .membership(removal.member, rekeying),
                "you gave Editor 3 on host-3 a new key and revoked the old one"
            )
        case .membership?:
            return (
                .renamed(claim.member, from: Names(editor: word, device: word)),
                "deadline on deadline is now \(holder)"
            )
        case .renamed?:
            let action = ApplicationAction(
                id: claim.id, type: word, payload: [], emitted: .unknown)
            return (.action(action), "\(holder) emitted deadline")
        case .action?: return (.seen([claim.id]), "you have seen 1 of your notices")
        case .seen?: return (.amended(claim), "the lock of budget has new details")
        case .amended?:
            return (
                .yield(claim, to: claim.member), "save budget now: it goes to \(holder) within 5 s"
            )
        case .yield?:
            return (
                .blocked(claim),
                "you stay in line: Editor 1 has unsaved changes in budget on host-1; wait until "
                    + "they are saved, or take the article over without them"
            )
        case .blocked?: return nil
        }
    }

    private func heard(_ word: Answer.AnswerKind) -> ReceivedAnswer {
        ReceivedAnswer(
            answer: Answer(
                article: article, asker: me, ask: claim.id.lamport, word: word, message: self.word),
            by: claim.member, at: .unknown)
    }

    @Test func `each announcement has its message, and openapi.yaml lists its event`() throws {
        var names: Set = ["snapshot", "session", "overflow", "pending", "refreshed"]
        names.formUnion(
            (FileAlert.names + [.fileReported, .unprotected, .protected]).map(\.rawValue))
        names.insert(views.arrival(of: claim.member).name.rawValue)
        var last: Announcement?
        while let (announcement, text) = next(after: last) {
            let event = views.event(announcement)
            #expect(event?.text == text)
            if let event { names.insert(event.name.rawValue) }
            last = announcement
        }
        let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("../../Sources/Daemon/LocalAPI/openapi.yaml")
        let description = try String(contentsOf: file, encoding: .utf8)
        let list = try #require(description.components(separatedBy: "examples: [snapshot").last)
        let described = "snapshot\(list.prefix { $0 != "]" })".components(separatedBy: ", ")
        #expect(names == Set(described))
    }

    @Test func `Redux DevTools gets the latest events, each with its resulting state`() throws {
        let recent = RecentEvents()
        let claimed = try #require(views.event(.claimed(claim)))
        for _ in 0..<60 { recent.record(claimed, in: views.state) }
        recent.record(.change(.released, of: "budget", lock: nil), in: views.state)
        let lifted = try JSONDecoder().decode(Lifted.self, from: JSONEncoder().encode(recent.steps))
        #expect(lifted.actionsById.count == 50 && lifted.stagedActionIds == Array(0..<50))
        #expect(lifted.actionsById["49"]?.action.type == "byline/released")
        #expect(lifted.actionsById["48"]?.action.payload?.article == "budget")
        #expect(lifted.computedStates.suffix(2).map(\.state.locks.count) == [1, 0])
    }

    @Test func `a client can reformat the time in a message, even if a note has the same time`()
        throws
    {
        var unsaved = claim
        unsaved.changes = Changes(.unsaved, since: views.state.now.wall)
        let event = try #require(views.event(.blocked(unsaved)))
        let time = try #require(event.textTime)
        let later = Timestamp(milliseconds: time.at.milliseconds + 200_000_000)
        #expect(time.localize(event.text, now: later).contains("since \(time.at.dayAndMinute) ("))
        let note = "e\u{301} \(time.at.minute(now: time.at)) "
        let words = TimedText("at ", time.at, now: time.at).after(note).then(".")
        #expect(
            words.time?.localize(words.text, now: later) == "\(note)at \(time.at.dayAndMinute).")
    }

    @Test func `a new subscriber gets a snapshot of the members and locks`() {
        let daemon = DaemonSummary(
            name: "Gazette", policy: "advisory", cutOff: false, version: "1", instance: "2",
            warnings: [])
        let first = views.initialEvents([EventFilter()], of: daemon, isGap: false)
        #expect(first.map(\.name) == [.snapshot, .caughtUp])
        #expect(first[0].text.contains("Editor 0 (you)"))
        #expect(first[0].text.hasSuffix("; held: budget (Editor 1 on host-1)"))
        #expect(first[0].locks?.count == 1 && first[0].presence?.count == 3)
        #expect(first[0].daemon == daemon)
    }

    @Test(
        arguments: [
            (.takenOver, "you lost budget: Editor 1 on host-1 took it over at"),
            (.away, "you lost budget: Editor 1 on host-1 claimed it while you were away"),
            (.outvoted, "your claim of budget lost to a claim by Editor 1 on host-1"),
            (
                .unanswered,
                "you lost budget: Editor 1 on host-1 asked for it, and you did not answer"
            ),
            (.continued, "budget has moved to host-1"),
            (.expired, "you lost budget: this machine"),
            (.unwritten, "you lost budget: your claim is missing from this machine's database"),
            (.undone, "budget is released, as you"),
            (.removed, "you lost budget: this machine is no longer a member"),
            (.ended, "you lost budget to a machine that Editor 1 on host-1 then took out"),
        ] as [(Newsroom.LossReason, String)])
    func `the message for a loss gives its reason`(reason: Newsroom.LossReason, text: String) throws
    {
        let notice = Notice(
            claim: StampID(lamport: claim.id.lamport, member: me), article: article, winner: claim,
            reason: reason, at: .unknown)
        let event = try #require(views.event(.lost(notice)))
        #expect(event.text.hasPrefix(text), "\(event.text)")
        #expect(event.isPersonal && event.by?.editor == "Editor 1")
    }

    // MARK: Answers

    /// Lists each kind of reply. The switch must cover any new kind.
    private func next(after last: Reply?) -> Reply? {
        switch last {
        case nil: .held(claim)
        case .held?: .pending(claim)
        case .pending?: .refused(claim, .heldByOther)
        case .refused(_, .heldByOther)?: .refused(claim, .cutOff)
        case .refused(_, .cutOff)?: .refused(claim, .pendingOther)
        case .refused(_, .pendingOther)?: .refused(claim, .needsConfirmation)
        case .refused(_, .needsConfirmation)?: .refused(claim, .agentMustForce)
        case .refused(_, .agentMustForce)?: .refused(claim, .unsaved)
        case .refused(_, .unsaved)?: .refused(claim, .exclusive)
        case .refused(_, .exclusive)?: .awaitedHere
        case .awaitedHere?: .released(claim)
        case .released?: .waiting(article, place: 1)
        case .waiting?: .mine(claim)
        case .mine?: .kept(for: claim.member)
        case .kept?: .leftLine
        case .leftLine?: .notWaiting
        case .notWaiting?: .absent(claim.member)
        case .absent?: .noMember
        case .noMember?: .enoughGifts(to: claim.member)
        case .enoughGifts?: .asked(claim)
        case .asked?: .heard(heard(.declined))
        case .heard(let heard)? where heard.answer.word == .declined:
            .heard(self.heard(.later(.seconds(60))))
        case .heard?: .answered(claim, to: claim.member)
        case .answered?: .notAsked(claim)
        case .notAsked?: .askedByMany([claim.member])
        case .askedByMany?: .free
        case .free?: .adopted
        case .adopted?: .noInvite
        case .noInvite?: .emitted(claim.id)
        case .emitted?: .full(limit: 7)
        case .full?: .tokenTooHigh(limit: claim.id.lamport)
        case .tokenTooHigh?: .forbidden
        case .forbidden?: .session([article])
        case .session?: .cloned
        case .cloned?: .noSession
        case .noSession?: .devices([])
        case .devices?: .diskRefused(isDone: true)
        case .diskRefused?: .noted
        case .noted?: .seen([])
        case .seen?: .saved(claim)
        case .saved?: .superseded
        case .superseded?: .reported(claim)
        case .reported?: .nothingToUndo
        case .nothingToUndo?: .batch([])
        case .batch?: .blocked([])
        case .blocked?: nil
        }
    }

    @Test func `API answers mention no shell command, because web pages show them too`() {
        let details = ClaimDetails()
        let commands: [Newsroom.Command] = [
            .claim(article, details, offline: false), .take(article, details, offline: false),
            .release(article), .wait(article, details, isLasting: false), .unwait(article),
            .give(article, claim.member), .answer(article, to: nil, nil, nil),
            .ask(article, AskParameters(message: nil, within: .seconds(60), session: nil)),
            .saved(article, SaveReport(revision: word)),
            .reportChanges(article, ChangeReport(.unsaved)),
        ]
        for command in commands {
            var last: Reply?
            while let reply = next(after: last) {
                let text: String
                let result = Result { () throws(APIError) in
                    try views.answer(to: command, reply, having: word)
                }
                switch result {
                case .success(let answer):
                    text = answer.text
                    #expect((answer.refusal != nil) == (answer.outcome == .refused), "\(text)")
                case .failure(let error): text = error.message
                }
                #expect(!text.isEmpty && !text.contains("`") && !text.contains(" --"), "\(text)")
                last = reply
            }
        }
    }

    @Test func `an answer gives the command's result and the next step`() throws {
        let claiming = Newsroom.Command.claim(article, ClaimDetails(), offline: false)
        func text(_ command: Newsroom.Command, _ reply: Reply) throws -> String {
            try views.answer(to: command, reply).text
        }
        #expect(
            try text(claiming, .held(claim)) == "you hold budget (token \(claim.id.lamport.value))")
        #expect(
            try text(claiming, .refused(claim, .heldByOther))
                == "Editor 1 on host-1 holds budget; ask for it, wait in line, or take it over")
        #expect(
            try text(.release(article), .refused(claim, .heldByOther))
                == "Editor 1 on host-1 holds budget, not you")
        #expect(
            try text(.wait(article, ClaimDetails(), isLasting: false), .waiting(article, place: 1))
                == "you are number 1 in line for budget; Editor 1 on host-1 holds it")
        #expect(
            try text(.give(article, claim.member), .released(claim)) == "you gave budget")
    }
}
