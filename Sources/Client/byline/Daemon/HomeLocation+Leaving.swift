internal import BylineClient
internal import Glibc
internal import HelperPrograms
internal import SystemAccess
internal import SystemPackage

/// Sets a home's newsroom aside.
extension HomeLocation {
    /// Nil if the home has no newsroom that can be read.
    func storedMembership() async -> StoredMembership? {
        guard hasNewsroom, !isAlwaysOn else { return nil }
        return try? await DaemonProgram.ask(["standing", "--home=" + state])
    }

    func stopDaemon() async {
        if hasUnit { _ = await UserUnit.control("stop") }
        if let pid = try? await DaemonClient(socketPath: socket).status().pid { kill(pid, SIGTERM) }
    }

    /// Releases the articles of a newsroom that was set aside, and saves its history as CSV.
    ///
    /// This runs on a socket of its own. The editor's programs see no release, and so claim their
    /// open documents again in the new newsroom.
    func retire(_ options: [String]) async throws {
        // Ctrl-C in the caller's terminal would leave the old newsroom's daemon running.
        setsid()
        let quiet = ["--home=" + state, "--port=0", "--discovery=off", "--no-board", "--no-notify"]
        guard await DaemonProgram.launch(quiet + options, serving: socket) else {
            throw Failure(.noDaemon, nil)
        }
        let client = DaemonClient(socketPath: socket)
        let held = ((try? await client.locks()) ?? []).filter(\.holder.isSelf)
        let end = ContinuousClock.now + CommandLimits.peerDiscovery
        while !held.isEmpty, .now < end, (try? await client.status().cutOff) == true {
            try? await Task.sleep(for: .milliseconds(100))
        }
        for lock in held { _ = try? await client.perform(.release, lock.article) }
        let export = [FilePath.ownProgram.string, "history", "--csv", "--home=" + state]
        var isExported = false
        // If the export fails, the daemon is stopped all the same.
        if let file = try? directory.appending("history.csv").open(
            .writeOnly, [.create, .truncate])
        {
            isExported = await HelperProgram.run(export, output: file.descriptor) == 0
            file.close()
        }
        await stopDaemon()
        guard isExported else { throw Failure(.output, nil) }
    }

    /// Stops the daemon, moves its key and its newsroom aside, and returns where they are.
    func setAside() async throws -> String {
        await stopDaemon()
        return try await DaemonProgram.ask(["set-aside", "--home=" + state])
    }
}

extension StoredMembership {
    /// What setting it aside would do, for a confirmation.
    var consequences: [String] {
        let name = newsroom.withoutControls
        guard !maySetAside else {
            let standing =
                isOnlyMember ? "you are the only member of \(name)" : "you are no longer in \(name)"
            return [
                standing + ", so its key and history would be set aside",
                "your folders and kept versions stay",
            ]
        }
        Output.keepWhole(articles + guestArticles)
        let facts: [String?] = [
            "you would leave \(name) and its other members",
            articles.isEmpty ? nil : "you would release \(Phrases.list(articles))",
            guests.isEmpty ? nil : "the accounts of your guests would end: \(Phrases.list(guests))",
            guestArticles.isEmpty
                ? nil : "their articles would become free: \(Phrases.list(guestArticles))",
            "its key, invites, device links and history would be set aside",
            "your folders, kept versions and settings stay",
            "colleagues are not protected from one another until all of them have moved",
        ]
        return facts.compactMap(\.self)
    }
}
