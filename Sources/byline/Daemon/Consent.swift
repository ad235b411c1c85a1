internal import ArgumentParser
internal import BylineClient
internal import Glibc

/// The member argument of a command.
struct MemberArgument: ParsableArguments {
    @Argument(
        help: "The member: its editor's name, its device's, or the beginning of its key.")
    var member: String
}

/// The `--yes` flag, which confirms an irreversible change in advance.
struct ConsentOption: ParsableArguments {
    @Flag(name: .long, help: "Don't ask whether that is meant.")
    var yes = false

    /// Prompts on standard error, so that standard output contains only the result.
    func confirm(_ meaning: String) throws(Failure) {
        guard isatty(STDIN_FILENO) == 1 else {
            throw Failure(.other, "\(meaning). Nothing changed; --yes says that this is meant")
        }
        Output.prompt("\(meaning.asSentence) Go on? [y/N] ")
        let reply = readLine(strippingNewline: true)?.lowercased()
        guard reply == "y" || reply == "yes" else { throw Failure(.other, "nothing changed") }
    }
}

extension DaemonOptions {
    /// Requests a roster change and prints the result. An irreversible change is first described to
    /// the user for confirmation; other changes apply immediately.
    func change(
        _ verb: MemberRequest.Verb, _ consent: ConsentOption?, fill: (inout MemberRequest) -> Void
    ) async throws {
        var request = MemberRequest(fill: fill)
        request.confirmed = consent?.yes
        let answer = try await home.ask { client in
            let answer = try await client.change(verb, request)
            guard answer.outcome == .needsConfirmation, let consent else { return answer }
            try consent.confirm(answer.text)
            request.confirmed = true
            request.member = answer.member.member
            return try await client.change(verb, request)
        }
        let remedy =
            answer.invitation == nil
            ? "it is done all the same, and `byline members` shows it"
            : "the key is out all the same, and the code is lost; make one with `byline invite`"
        if json { return try Output.json(answer, orElse: remedy) }
        let code = answer.invitation.map {
            ["The code is good until \($0.expires.dayAndMinute):", $0.code]
        }
        try Output.lines([answer.text.asSentence] + (code ?? []), orElse: remedy)
    }
}
