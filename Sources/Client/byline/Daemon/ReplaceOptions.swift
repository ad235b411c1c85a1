internal import ArgumentParser
internal import BylineClient
internal import Glibc

/// The options with which `init` and `join` take a machine out of its present newsroom.
struct ReplaceOptions: ParsableArguments {
    @Flag(
        name: .long,
        help: "Leave your present newsroom for the new one. Your folders and settings stay.")
    var replace = false

    @OptionGroup var consent: ConsentOption

    /// Returns the home's present newsroom, once the editor has agreed to leave it; nil if the home
    /// has none.
    ///
    /// - Parameter refusal: why a member needs `--replace`; nil if she does not.
    func agreeToLeave(
        _ home: HomeLocation, noting note: String? = nil,
        unless refusal: (StoredMembership) -> String?
    )
        async throws -> StoredMembership?
    {
        if replace, home.isAlwaysOn {
            throw Failure(
                .other,
                "the always-on member must be installed again: run `sudo byline daemon uninstall "
                    + "--purge`, then `sudo byline daemon install` with a code of the new "
                    + "newsroom, and add its folders and guests again")
        }
        guard let stored = await home.storedMembership() else { return nil }
        if !replace, stored.member != nil, let refusal = refusal(stored) {
            throw Failure(.other, refusal)
        }
        if let refusal = stored.unsavedRefusal { throw Failure(.other, refusal) }
        // Without a terminal, a former member needs no confirmation: her key is of no more use.
        let needsConsent = stored.member != nil || isatty(STDIN_FILENO) == 1
        guard consent.yes || needsConsent else { return stored }
        for fact in stored.consequences + [note].compactMap(\.self) {
            Output.error("  - \(fact.asSentence)")
        }
        if !consent.yes { try consent.confirm("this machine would move to another newsroom") }
        return stored
    }

    /// Runs `bylined init` or `bylined join`. A service that it has stopped is started again.
    func run(
        _ command: [String], in home: HomeLocation, leaving former: StoredMembership?,
        with inherited: InheritedDescriptors = InheritedDescriptors()
    ) async throws -> (Membership, isRunning: Bool) {
        guard former != nil else {
            return (try await DaemonProgram.ask(command, with: inherited), false)
        }
        let startup = Startup(home: home)
        let client = DaemonClient(socketPath: home.socket)
        let restarts = await client.isListening() && startup.isService
        let result: Result<Membership, any Error>
        do {
            result = .success(
                try await DaemonProgram.ask(
                    [command[0], "--replace"] + command.dropFirst(), with: inherited))
        } catch {
            result = .failure(error)
        }
        // The result may have the only copy of a recovery code.
        signal(SIGINT, SIG_IGN)
        if restarts { _ = try? await startup.board() }
        return (try result.get(), await client.isListening())
    }
}
