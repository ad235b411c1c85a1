internal import BylineClient
internal import Glibc

/// Sets aside the newsroom of a machine that was removed, or is its only member.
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

    /// Stops the daemon, moves its key and its newsroom aside, and returns where they are.
    func setAside() async throws -> String {
        await stopDaemon()
        return try await DaemonProgram.ask(["set-aside", "--home=" + state])
    }
}

extension StoredMembership {
    /// What ``HomeLocation/setAside()`` would do, for a confirmation.
    var consequence: String {
        let name = newsroom.withoutControls
        return
            (isOnlyMember ? "you are the only member of \(name)" : "you are no longer in \(name)")
            + ", so its key and history would be set aside; your folders and kept versions stay"
    }
}
