import BylineClient
import LocalAPI
import Synchronization

/// An in-memory newsroom. Ada is the local member, and Grace holds "mayor" from the start.
final class FakeNewsroom: Sendable {
    static let ada = Holder(member: "aa", editor: "Ada", device: "host-1", isSelf: true)
    static let grace = Holder(member: "bb", editor: "Grace", device: "host-2", isSelf: false)
    static let session = String(repeating: "5e", count: 16)
    static let noon = Timestamp(milliseconds: 1_763_899_200_250)

    let hub: EventHub
    /// Ada's unseen notices.
    let unseen = Mutex<[Event]>([
        FakeNewsroom.lost("essay", .takenOver, "n1"), FakeNewsroom.lost("poem", .expired, "n2"),
    ])
    private let sessions = Mutex<Set<String>>([FakeNewsroom.session])
    /// One element for each subscription to events.
    let subscriptions: AsyncStream<Void>
    /// The session of each connection that was closed.
    let closings: AsyncStream<String>
    /// The history queries received.
    let queries: AsyncStream<HistoryQuery>
    /// The activity reports received from sessions.
    let reports: AsyncStream<ActivityRequest>
    /// The waits that were started or resumed.
    let waits: AsyncStream<LockRequest>
    /// The waits in progress.
    private let waiting = Mutex<[AsyncStream<LockAnswer>.Continuation]>([])
    /// The actions that Ada emitted.
    let emitted = Mutex<[EmittedAction]>([])
    /// The number of claim requests.
    let claims = Mutex(0)
    /// The release requests received.
    let releases = Mutex<[LockRequest]>([])
    private let vouched = Mutex<[Device]>([])
    private let shown = Mutex<[Presence]>([])
    let takes = Mutex<[LockRequest]>([])
    /// The membership requests received.
    let changes = Mutex<[MemberRequest]>([])
    /// The history of "mayor".
    let past = Mutex(FakeNewsroom.tenures)
    private let noteWait: AsyncStream<LockRequest>.Continuation
    private let noteReport: AsyncStream<ActivityRequest>.Continuation
    private let noteQuery: AsyncStream<HistoryQuery>.Continuation
    private let noteClosing: AsyncStream<String>.Continuation
    private let noteSubscription: AsyncStream<Void>.Continuation
    private let state = Mutex(["mayor": FakeNewsroom.lock("mayor", FakeNewsroom.grace)])

    init(hub: EventHub = EventHub()) {
        self.hub = hub
        (subscriptions, noteSubscription) = AsyncStream.makeStream()
        (waits, noteWait) = AsyncStream.makeStream()
        (queries, noteQuery) = AsyncStream.makeStream()
        (reports, noteReport) = AsyncStream.makeStream()
        (closings, noteClosing) = AsyncStream.makeStream()
    }

    func status() async throws(APIError) -> Status { Self.status }

    /// Only the desk "politics" has an editor.
    func presence(desk: String? = nil) async throws(APIError) -> [Presence] {
        let shown = shown.withLock { $0 }
        if !shown.isEmpty { return shown }
        let grace = Self.presence(Self.grace, editing: ["mayor"])
        guard let desk else { return [Self.presence(Self.ada, editing: []), grace] }
        return desk == "politics" ? [grace] : []
    }

    /// Makes `holder` hold an article.
    func hold(_ article: String, by holder: Holder, line: [Waiter] = []) {
        state.withLock { $0[article] = Self.lock(article, holder, line: line) }
    }

    /// Replaces the presence list.
    func show(_ members: [Presence]) { shown.withLock { $0 = members } }

    func locks(desk: String? = nil) async throws(APIError) -> [Lock] {
        state.withLock { locks in
            locks.values.filter { desk == nil || $0.desk == desk }
                .sorted { $0.article < $1.article }
        }
    }

    func lock(of article: String) async throws(APIError) -> Lock? {
        state.withLock { $0[article] }
    }

    /// Only "mayor" has a history. The editor Eve and the desk "sport" are unknown.
    func history(_ query: HistoryQuery) async throws(APIError) -> History {
        noteQuery.yield(query)
        if query.editor == "Eve" {
            throw APIError(.noEditor, "nobody here is called \"Eve\"; name Ada, Grace")
        }
        if query.desk == "sport" { throw APIError(.noDesk, "ask for one of politics") }
        let tenures = ["mayor", nil].contains(query.article) ? past.withLock { $0 } : []
        return History(tenures: tenures, isCut: query.article == nil, begins: Self.noon)
    }

    func members() async throws(APIError) -> [Member] {
        [Self.ada, Self.grace].map { holder in
            Member(holder, role: "editor", joined: Self.noon)
        }
    }

    /// Only Grace can be changed, and every change except a rename needs confirmation.
    func change(
        _ verb: MemberRequest.Verb, _ request: MemberRequest
    ) async throws(APIError) -> MemberAnswer {
        changes.withLock { $0.append(request) }
        guard [nil, "Grace", Self.grace.member].contains(request.member) else {
            throw APIError(.noEditor, "nobody here is called so; name Grace")
        }
        let isDone = request.confirmed == true || verb == .rename
        return MemberAnswer(
            isDone ? .done : .needsConfirmation,
            "\(Self.grace) \(isDone ? "is" : "would be") \(verb.rawValue)d", member: Self.grace,
            invitation: isDone && verb == .rekey
                ? Invitation(code: "abcd-efgh", expires: Timestamp(milliseconds: 0)) : nil)
    }

    func claim(_ article: String, _ request: LockRequest) async throws(APIError) -> LockAnswer {
        if request.note == "fail" { throw .internal("the disk is full; make room") }
        claims.withLock { $0 += 1 }
        return state.withLock { locks in
            if request.note == "pending" && locks[article] == nil { return Self.pending(article) }
            if let lock = locks[article], !lock.holder.isSelf {
                return LockAnswer(
                    .refused, "\(lock.holder) holds \(article)", lock: lock, refusal: .heldByOther)
            }
            let lock = locks[article] ?? Self.lock(article, Self.ada, request: request)
            locks[article] = lock
            return Self.held(lock, having: request.revision)
        }
    }

    static func held(_ lock: Lock, having revision: String? = nil) -> LockAnswer {
        LockAnswer(
            .held, "you hold \(lock.article) (token \(lock.token))", lock: lock,
            warning: warning(having: revision))
    }

    /// The last revision of every article is 42, saved by Grace.
    private static func warning(having revision: String?) -> String? {
        revision.flatMap { $0 == "42" ? nil : "Grace saved 42, and you have \($0)" }
    }

    func release(
        _ article: String, _ request: LockRequest
    ) async throws(APIError) -> LockAnswer {
        releases.withLock { $0.append(request) }
        return state.withLock { locks in
            guard let lock = locks[article] else {
                return LockAnswer(.free, "nobody holds \(article)", lock: nil)
            }
            guard lock.holder.isSelf else {
                return LockAnswer(.refused, "Grace holds it", lock: lock, refusal: .notHeld)
            }
            locks[article] = nil
            return LockAnswer(.released, "you released \(article); it is free", lock: nil)
        }
    }

    func take(_ article: String, _ request: LockRequest) async throws(APIError) -> LockAnswer {
        takes.withLock { $0.append(request) }
        if let held = try await self.lock(of: article), !held.holder.isSelf {
            let refusal: RefusalWord? =
                request.agent != nil && request.force != true
                ? .agentMustForce
                : request.confirmed == true || request.force == true ? nil : .needsConfirmation
            if let refusal {
                return LockAnswer(
                    .refused, "Grace is at work", lock: held, refusal: refusal)
            }
        }
        let lock = Self.lock(
            article, Self.ada,
            request: LockRequest {
                $0.note = request.note
                $0.agent = request.agent
            })
        state.withLock { $0[article] = lock }
        return Self.held(lock, having: request.revision)
    }

    /// A waiter for an article that Grace holds is first in line.
    func wait(for article: String, _ request: LockRequest) async throws(APIError) -> LockAnswer {
        let claim = LockRequest {
            $0.desk = request.desk
            $0.title = request.title
            $0.note = request.note
        }
        let answer = try await self.claim(article, claim)
        guard answer.outcome == .refused, let lock = answer.lock else { return answer }
        return LockAnswer(.waiting, "you are number 1 in line", lock: lock, place: 1)
    }

    /// A wait of less than a minute times out immediately.
    func keepWaiting(
        for article: String, _ request: LockRequest
    ) async throws(APIError) -> Feed {
        var first =
            request.acksOnly == true
            ? Self.pending(article) : try await wait(for: article, request)
        let (answers, sender) = AsyncStream<LockAnswer>.makeStream()
        let isShort = request.seconds.map { $0 < 60 } ?? false
        first.more = first.outcome == .waiting || first.outcome == .pending && !isShort ? true : nil
        sender.yield(first)
        if first.more == nil {
            sender.finish()
        } else if isShort {
            sender.yield(LockAnswer(.refused, "Grace holds it", lock: first.lock))
            sender.finish()
        } else {
            waiting.withLock { $0.append(sender) }
        }
        noteWait.yield(request)
        return Feed(answers)
    }

    /// Sends an update to all waiters. The last update ends their waits.
    func tell(_ answer: LockAnswer, isLast: Bool = true) {
        var answer = answer
        answer.more = isLast ? nil : true
        for sender in waiting.withLock({ $0 }) { sender.yield(answer) }
        if isLast { breakWaits() }
    }

    /// Ends all waits without a final response, as a stopping daemon does.
    func breakWaits() {
        let all = waiting.withLock { tellers in
            defer { tellers = [] }
            return tellers
        }
        for sender in all { sender.finish() }
    }

    func unwait(_ article: String) async throws(APIError) -> LockAnswer {
        guard article == "mayor" else {
            return LockAnswer(.refused, "you are not in line", lock: nil, refusal: .notInLine)
        }
        return LockAnswer(
            .left, "you left the line for \(article)", lock: Self.lock(article, Self.grace))
    }

    /// Grace is the only possible recipient.
    func give(_ article: String, _ request: LockRequest) async throws(APIError) -> LockAnswer {
        guard let heir = request.to else { throw .badRequest("say to whom") }
        guard heir == "Grace" else {
            let cause = heir == "Linus" ? "he was removed" : "nobody here is called \"\(heir)\""
            throw APIError(.noEditor, "\(cause); name Grace")
        }
        let answer = try await release(article, LockRequest())
        guard answer.outcome == .released else { return answer }
        return LockAnswer(
            .given, "you gave \(article) to \(Self.grace)", lock: nil, next: Self.grace)
    }

    /// Asks Grace for an article that she holds.
    func ask(for article: String, _ request: LockRequest) async throws(APIError) -> LockAnswer {
        let answer = try await claim(article, LockRequest())
        guard answer.outcome == .refused, let lock = answer.lock else {
            return LockAnswer(
                .refused, "there is nobody to ask", lock: answer.lock, refusal: .heldBySelf)
        }
        return LockAnswer(
            .asked, "you asked \(lock.holder) for \(article), who has 90 s", lock: lock, place: 1,
            question: "q1")
    }

    /// Behaves as if Grace had asked for every article that Ada holds.
    func answer(_ article: String, _ request: LockRequest) async throws(APIError) -> LockAnswer {
        guard let word = request.answer else { throw .badRequest("say what") }
        if word == .give {
            return try await give(article, LockRequest { $0.to = request.to ?? "Grace" })
        }
        guard let lock = try await lock(of: article), lock.holder.isSelf else {
            return LockAnswer(.refused, "nobody asks you", lock: nil, refusal: .notAsked)
        }
        return LockAnswer(.answered, "you answered \(Self.grace)", lock: lock, next: Self.grace)
    }

    /// A token above the holder's is unverified.
    func check(_ article: String, _ request: LockRequest) async throws(APIError) -> CheckAnswer {
        guard let lock = state.withLock({ $0[article] }) else {
            return CheckAnswer(.free, "nobody holds it", lock: nil)
        }
        let claimed = request.claim.flatMap { UInt64($0.prefix { $0 != "-" }) }
        let token = request.token ?? claimed ?? (lock.holder.isSelf ? lock.token : 0)
        if token == lock.token, request.claim ?? lock.claim == lock.claim {
            let warning = Self.warning(having: request.revision)
            return CheckAnswer(
                warning == nil ? .current : .staleCopy,
                warning ?? "\(lock.holder) holds \(article) under token \(lock.token)", lock: lock)
        }
        let outcome: CheckOutcome = token > lock.token ? .unverified : .stale
        return CheckAnswer(outcome, "Grace holds it", lock: lock)
    }

    func openSession(_ request: SessionRequest) async throws(APIError) -> Feed {
        let id = request.session ?? Self.session
        if id == "full" { throw .limit("enough sessions; close some") }
        sessions.withLock { _ = $0.insert(id) }
        let events = hub.subscribe(startingWith: [Self.opened(id)])
        return Feed(events) { [noteClosing] in noteClosing.yield(id) }
    }

    func report(
        _ session: String, _ request: ActivityRequest
    ) async throws(APIError) -> ActivityRequest {
        guard sessions.withLock({ $0.contains(session) }) else { throw .noSession(session) }
        noteReport.yield(request)
        return request
    }

    func endSession(_ session: String) async throws(APIError) -> EndedSession {
        guard sessions.withLock({ $0.contains(session) }) else { throw .noSession(session) }
        return EndedSession(released: ["mayor"])
    }

    func invite(_ request: InviteRequest) async throws(APIError) -> Invitation {
        guard let seconds = request.expiresSeconds else { throw .badRequest("say until when") }
        return Invitation(code: "code-\(seconds)", expires: Self.noon)
    }

    static let openInvite = OpenInvite(
        invite: "3f9a12bc04de", by: ada, role: "editor", usesLeft: 2, expires: noon)

    func events(
        _ filter: EventFilter, after id: String?
    ) async throws(APIError) -> EventHub.Cursor {
        defer { noteSubscription.yield() }
        if let id, let stream = hub.subscribe(after: id, where: filter.admits) { return stream }
        let snapshot = Self.snapshot(try await presence(), try await locks(desk: filter.desk))
        return hub.subscribe(startingWith: [snapshot], where: filter.admits)
    }

    /// Publishes Ada's actions, numbered from 1.
    func emit(_ request: ActionRequest) async throws(APIError) -> EmittedID {
        let number = emitted.withLock { actions in
            actions.append(Self.action(request, stamp: UInt64(actions.count + 1)))
            hub.publish(.emitted(actions[actions.count - 1]))
            return actions.count
        }
        return EmittedID(id: "\(number)-aa")
    }

    func devices() async throws(APIError) -> [Device] { vouched.withLock { $0 } }

    func vouch(_ request: DeviceRequest) async throws(APIError) -> [Device] {
        guard [Self.grace.member, Self.grace.device].contains(request.member) else {
            throw APIError(.noEditor, "nobody here is called \"\(request.member)\"")
        }
        return vouched.withLock { devices in
            devices = request.own != false ? [Device(holder: Self.grace, state: .waiting)] : []
            return devices
        }
    }

    func notices() async throws(APIError) -> [Event] { unseen.withLock { $0 } }

    func see(_ request: SeenRequest) async throws(APIError) -> SeenNotices {
        unseen.withLock { notices in
            let seen = notices.compactMap(\.notice).filter(request.notices.contains)
            notices.removeAll { $0.notice.map(seen.contains) ?? false }
            return SeenNotices(seen: seen)
        }
    }
}
