internal import ArgumentParser
internal import BylineClient
internal import Foundation
internal import Newsroom
internal import Redux
internal import Replication
internal import StandardStreams
internal import Wire

/// `bylined replay`: takes a recorded run through the store again.
struct ReplayCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replay",
        abstract: "Replay a run that --record wrote, and print the state digest it ends with.",
        discussion: """
            The digest is that of `byline status` at the log's end. The run can be replayed on any \
            machine: no key is needed, and nothing is sent or written.

            What --devtools prints is a file for the import of Redux DevTools.
            """)

    @Argument(help: "The recorded run.")
    var file: String

    @Option(help: ArgumentHelp("Stop after this many actions.", valueName: "count"))
    var until: Int?

    @Flag(help: "Show what each action changed in the state.")
    var diff = false

    @Flag(help: "Print the last actions and their states for Redux DevTools instead.")
    var devtools = false

    /// Deprecated and ignored: a replay needs no home, but released scripts name one.
    @Option(help: .hidden)
    var home: String?

    func validate() throws {
        if let until, until < 1 {
            throw ValidationError("--until counts actions, from 1; give another number")
        }
        if diff && devtools {
            throw ValidationError("--diff and --devtools print the same run; choose one")
        }
    }

    func run() throws {
        let steps = try ActionLog.run(at: file).steps.prefix(until ?? .max)
        guard let first = steps.first?.action, case .started(let boot) = first.event else {
            throw Obstacle("\(file) does not begin with a start; it is not a whole run")
        }
        let key = RecordedKey()
        let signer = Signer(replaying: key, member: boot.member, newsroom: boot.newsroom)
        let reducer = NewsroomReducer(signing: signer)
        var state = NewsroomState(member: boot.member, newsroom: boot.newsroom, at: first.time)
        var export = DevToolsExport(state, at: first.time.wall.millisecondsSinceEpoch)
        for (index, step) in steps.enumerated() {
            let before = diff ? state : nil
            if case .written(let write, _) = step.action.event, !state.isAwaiting(write: write) {
                throw Obstacle(
                    "\(file), action \(index + 1): the replay and the recorded run write "
                        + "different things; replay it with the bylined that recorded it")
            }
            do {
                try key.giving(step.given) { _ = reducer.reduce(&state, step.action) }
            } catch {
                throw Obstacle("\(file), action \(index + 1): \(error)")
            }
            if let before { try show(step.action, index + 1, from: before, to: state) }
            if devtools {
                export.add(
                    step.action.event, leadingTo: state,
                    at: step.action.time.wall.millisecondsSinceEpoch)
            }
        }
        if devtools {
            let json = try JSONEncoder().encode(export)
            return try StandardStream.output.write(String(decoding: json, as: UTF8.self) + "\n")
        }
        let digest = state.summary(hash: signer.hash).hex
        try StandardStream.output.write("\(steps.count) actions; state digest \(digest)\n")
    }

    /// An action in a line, and a line for each part of the state that it changed.
    private func show(
        _ action: Action, _ number: Int, from old: NewsroomState, to new: NewsroomState
    ) throws {
        let event = Inspection(of: action.event).line
        let changes = Inspection.changes(from: old, to: new).map { "    \($0)\n" }.joined()
        try StandardStream.output.write(
            "\(number) \(event.prefix(ReplayCommand.longestEvent))\n\(changes)")
    }

    /// More of a message says little.
    private static let longestEvent = 160
}
