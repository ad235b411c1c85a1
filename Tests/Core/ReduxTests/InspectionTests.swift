import Foundation
import Redux
import Testing

@Suite struct InspectionTests {
    private struct Name: Hashable, CustomStringConvertible {
        let description: String
    }

    private struct Seconds: Hashable { let value: Int }

    private enum Lock: Hashable {
        case free
        case held(by: Name, since: Seconds)
        case broken(Name)
    }

    private struct Desk: Hashable {
        var locks: [Name: Lock] = [:]
        var line: [Name] = []
        var here: Set<Name> = []
        var editor: Name?
        var key: [UInt8] = [1, 255]
        var opened = Seconds(value: 1)
    }

    private let ada = Name(description: "Ada")
    private let grace = Name(description: "Grace")

    @Test func `a value is printed on one line, without its nil fields`() {
        let desk = Desk(
            locks: [ada: .held(by: grace, since: Seconds(value: 5))], here: [grace, ada])
        #expect(
            Inspection(of: desk).line
                == "(locks: ([Ada]: held(by: Grace, since: 5)), line: [], here: [Ada, Grace], "
                + "key: 01ff, opened: 1)")
        #expect(Inspection(of: Lock.free).line == "free")
        #expect(Inspection(of: Lock.broken(ada)).line == "broken(Ada)")
    }

    @Test func `a comparison lists each changed field with its path and both values`() {
        var desk = Desk(locks: [
            ada: .held(by: ada, since: Seconds(value: 5)),
            grace: .held(by: ada, since: Seconds(value: 5)),
        ])
        let before = desk
        #expect(Inspection.changes(from: before, to: desk).isEmpty)
        desk.locks[ada] = .held(by: grace, since: Seconds(value: 5))
        desk.locks[grace] = .free
        desk.locks[Name(description: "Linus")] = .broken(ada)
        desk.editor = ada
        desk.opened = Seconds(value: 2)
        #expect(
            Inspection.changes(from: before, to: desk).map(\.description) == [
                "locks[Ada].by: Ada -> Grace",
                "locks[Grace]: held(by: Ada, since: 5) -> free",
                "locks[Linus]: nothing -> broken(Ada)",
                "editor: nil -> Ada",
                "opened: 1 -> 2",
            ])
        #expect(
            Inspection.changes(from: desk, to: before).map(\.description).contains(
                "locks[Linus]: broken(Ada) -> nothing"))
    }

    @Test func `a long value is truncated in the description of a change`() throws {
        let change = try #require(
            Inspection.changes(from: "a", to: String(repeating: "b", count: 500)).first)
        #expect(change.description.count < 100 && change.description.hasSuffix("b..."))
    }

    @Test func `a DevTools export has the last 50 actions and their states`() throws {
        var export = DevToolsExport(Desk(), at: 1_000)
        export.add(Lock.broken(ada), leadingTo: Desk(editor: ada), at: 2_000)
        let few = try JSONDecoder().decode(Lifted.self, from: JSONEncoder().encode(export))
        #expect(few.actionsById["0"]?.action.type == "@@INIT")
        #expect(few.actionsById["1"]?.action.type == "broken")
        #expect(few.actionsById["1"]?.timestamp == 2_000)
        #expect(few.computedStates.map(\.state.editor) == ["nil", "Ada"])
        #expect(few.stagedActionIds == [0, 1] && few.skippedActionIds.isEmpty)
        #expect(few.nextActionId == 2 && few.currentStateIndex == 1)
        for time in 1...200 { export.add(Lock.free, leadingTo: Desk(), at: Int64(time)) }
        let many = try JSONDecoder().decode(Lifted.self, from: JSONEncoder().encode(export))
        #expect(many.computedStates.count == 50 && many.actionsById.count == 50)
        #expect(many.actionsById["49"]?.timestamp == 200)
    }

    /// The fields that DevTools reads from an export.
    private struct Lifted: Decodable {
        struct Performed: Decodable {
            struct Action: Decodable { let type: String }

            let action: Action
            let timestamp: Int64
        }

        struct Computed: Decodable {
            struct State: Decodable { let editor: String }

            let state: State
        }

        let actionsById: [String: Performed]
        let computedStates: [Computed]
        let stagedActionIds: [Int]
        let skippedActionIds: [Int]
        let nextActionId: Int
        let currentStateIndex: Int
    }
}
