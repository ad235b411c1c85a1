// A program for the API of the first release. It compiles against that release, too.
// scripts/check-dependent-package builds it, and runs it against a daemon without colleagues.

import BylineClient
import Foundation
import Redux

@main
enum FirstReleaseClient {
    static func main() async throws {
        let home = try HomeLocation(home: nil)
        try await DaemonClient.with(socketPath: home.socket) { @Sendable client in
            try await claimAndRelease(client)
            try await refusals(client)
            try await session(client)
        }
        try await shutdown(DaemonClient(socketPath: home.socket))
        try errors()
        try coding()
        redux()
        print("the client of the first release works")
    }

    static func expect(_ condition: Bool, line: Int = #line) {
        guard !condition else { return }
        FileHandle.standardError.write(Data("\(#fileID):\(line): expectation failed\n".utf8))
        exit(1)
    }

    static func claimAndRelease(_ client: DaemonClient) async throws {
        var events = try await client.events(desk: "news").makeAsyncIterator()
        guard case .snapshot(let presence, _)? = try await events.next() else {
            return expect(false)
        }
        expect(presence.map(\.editor) == ["Ada"])

        let answer = try await client.claim("story", ClaimRequest(desk: "news", title: "Story"))
        guard let lock = answer.lock else { return expect(false) }
        expect(answer.outcome == .held && answer.message == nil && lock.title == "Story")
        expect(lock.seenBy.count == 1)
        expect(try await client.check("story", token: lock.token).outcome == .current)
        let stale = try await client.check("story", token: 0)
        expect(stale.outcome == .stale && stale.message?.contains("stale") == true)
        expect(try await client.release("story", revision: "7").outcome == .released)

        var seen: [String] = []
        while seen.count < 2, let event = try await events.next() {
            switch event {
            case .claimed(let change): seen.append("claimed \(change.article)")
            case .released(let change): seen.append("released \(change.article)")
            default: continue
            }
        }
        expect(seen == ["claimed story", "released story"])
        let taken = try await client.take("story", TakeRequest(confirmed: true, revision: "6"))
        expect(taken.outcome == .held && taken.warning != nil)
    }

    static func refusals(_ client: DaemonClient) async throws {
        let refused = [
            try await client.unwait("story"),
            try await client.ask(for: "story", AskRequest(message: "may I?", seconds: 60)),
            try await client.answer("story", AnswerRequest(answer: .decline)),
        ]
        expect(refused.allSatisfy { $0.outcome == .refused && $0.message != nil })
        do {
            _ = try await client.give("story", GiveRequest(to: "Nobody"))
            expect(false)
        } catch {
            guard case .api(let status, let body) = error else { return expect(false) }
            expect(status == 404 && body.error == .noEditor && body.message.contains("Nobody"))
        }
        let notices: [WatchEvent] = try await client.notices()
        expect(notices.isEmpty)
        expect(try await !client.invite().code.isEmpty)
    }

    static func session(_ client: DaemonClient) async throws {
        let stream: WatchEvents = try await client.session(agent: "linter")
        var events = stream.makeAsyncIterator()
        guard case .session(let opened)? = try await events.next() else { return expect(false) }
        let answer = try await client.wait(for: "photo", WaitRequest(session: opened.session))
        expect(answer.lock?.holder.agent == "linter")
        let activity = ActivityRequest(state: .active)
        expect(activity.viewing.isEmpty)
        try await client.report(activity, in: opened.session)
        expect(try await client.endSession(opened.session) == ["photo"])
    }

    static func shutdown(_ client: DaemonClient) async throws {
        let events: WatchEvents = try await client.events()
        await client.shutdown()
        // The stream ends, with or without an error. Otherwise this loop would never finish.
        do { for try await _ in events {} } catch { expect(error is ClientError) }
        expect((try? await client.status()) == nil)
    }

    static func errors() throws {
        do {
            _ = try ArticleName.normalized("")
            expect(false)
        } catch {
            expect(error == ArticleNameError.empty)
        }
        do {
            _ = try HomeLocation(home: "")
            expect(false)
        } catch {
            expect(error == HomeError.emptyName)
        }
    }

    static func coding() throws {
        let grace = Presence(
            member: "bb", editor: "Grace", device: "laptop", state: .here, isSelf: false,
            editing: [], lastHeard: nil)
        let loss = Loss(article: "story", lock: nil, by: nil, reason: .away, notice: "1-aa")
        let events: [WatchEvent] = [.memberHere(grace), .lost(loss)]
        expect(
            try APICoding.decode([WatchEvent].self, from: APICoding.encodePretty(events)) == events)
        expect(DeviceRequest(member: "bb").own)
    }

    struct Sum: Reducer {
        func reduce(_ state: inout Int, _ action: Int) -> [String] {
            state += action
            return ["sum \(state)"]
        }
    }

    static func redux() {
        var recorded: [Int] = []
        let store = Store(
            0, reducer: Sum(), middleware: [Recorder.middleware { recorded.append($0) }])
        expect(store.dispatch(2) + store.dispatch(3) == ["sum 2", "sum 5"])
        expect(Recorder.replay(recorded, from: 0, with: Sum()) == 5)
    }
}
