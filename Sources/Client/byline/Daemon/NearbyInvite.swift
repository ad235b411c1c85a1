internal import BylineClient
internal import Glibc

/// `byline invite --nearby`: keeps the door open, and passes on the digits that the admin types.
struct NearbyInvite {
    private enum Input {
        case status(DoorStatus)
        /// Nil at the end of standard input.
        case line(String?)
    }

    let daemon: DaemonOptions

    func run() async throws {
        let status = try await daemon.home.ask { try await follow(through: $0) }
        switch status.stage {
        case .invited where daemon.json: try Output.json(status)
        case .invited: try Output.lines(["\(Self.name(in: status)) is invited, and is joining."])
        case .expired:
            throw Failure(
                .other,
                "nobody joined within five minutes; run the command again. Where mDNS does not "
                    + "pass, as over a VPN, a code from `byline invite` works")
        case .tooManyTries:
            throw Failure(
                .other,
                "three tries have failed, so nobody was invited. If they were not your "
                    + "colleague's, somebody on this network is interfering: use a code from "
                    + "`byline invite`")
        default:
            throw Failure(
                .other,
                status.problem
                    ?? "the daemon has stopped, or another window has begun to invite; run the "
                    + "command again")
        }
    }

    /// Returns the last status.
    private func follow(through client: DaemonClient) async throws -> DoorStatus {
        let statuses = try await client.openDoor()
        Output.error(
            "Waiting for five minutes. Your colleague runs `byline join --nearby`, or opens Byline "
                + "from the application menu.")
        let (inputs, continuation) = AsyncThrowingStream<Input, any Error>.makeStream()
        async let _: Void = Self.pass(statuses, to: continuation)
        var shown = DoorStatus()
        var isReading = false
        for try await input in inputs {
            switch input {
            case .status(let status):
                guard status != shown else { continue }
                if isReading, shown.stage == .asking { Output.error("") }
                Self.report(status, after: shown)
                if status.stage == .asking { await Self.reportNamesakes(in: status, from: client) }
                shown = status
            case .line(nil):
                throw Failure(.other, "no digits were given; pass them on standard input")
            case .line(let line?):
                isReading = false
                do throws(ClientError) {
                    try await client.enter(digits: line)
                    continue
                } catch {
                    guard case .api(_, let refusal) = error else { throw error }
                    Output.error("byline: \(refusal.message)")
                }
            }
            guard shown.stage == .asking else { continue }
            Output.prompt(
                "The six digits that \(Self.name(in: shown)) sees now:"
                    + (isatty(STDIN_FILENO) == 1 ? " " : "\n"))
            if !isReading { Task { continuation.yield(.line(await Prompt.line())) } }
            isReading = true
        }
        return shown
    }

    private static func pass(
        _ statuses: EventStream<DoorStatus>,
        to inputs: AsyncThrowingStream<Input, any Error>.Continuation
    ) async {
        do {
            for try await status in statuses { inputs.yield(.status(status)) }
            inputs.finish()
        } catch {
            inputs.finish(throwing: error)
        }
    }

    private static func report(_ status: DoorStatus, after earlier: DoorStatus) {
        for (index, failure) in status.failures.enumerated().dropFirst(earlier.failures.count) {
            let cause = failure == .wrongDigits ? "the digits differ" : "it was not completed"
            Output.error(
                "Try \(index + 1) of 3 has failed: \(cause). Its digits are void, so do not type "
                    + "them again. That colleague must begin again, and gets new ones.")
        }
        if status.stage == .asking { Output.error("\(name(in: status)) wants to join.") }
        if status.stage == .accepted {
            Output.error("The digits match. Your colleague must now confirm.")
        }
    }

    /// After a reinstall, the old machine stays a member, with its key and its locks.
    private static func reportNamesakes(in status: DoorStatus, from client: DaemonClient) async {
        func letters(_ name: String) -> String { name.lowercased().filter { !$0.isWhitespace } }
        let members: [BylineClient.Member] = (try? await client.members()) ?? []
        for member in members where letters(member.editor) == letters(status.editor ?? "") {
            let name = "\(member.editor) on \(member.device)".withoutControls
            Output.error(
                "\(name) is already a member. If the new machine replaces that one, run "
                    + "`byline remove \(member.member.prefix(12))` afterwards. If this is somebody "
                    + "else, ask for another name.")
        }
    }

    private static func name(in status: DoorStatus) -> String {
        "\(status.editor ?? "") on \(status.device ?? "")".withoutControls
    }
}
