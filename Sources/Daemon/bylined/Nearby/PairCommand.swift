internal import ArgumentParser
internal import BylineClient
internal import CSpawn
internal import Doctor
internal import Glibc
internal import Newsroom
internal import Pairing
internal import SystemAccess

/// `bylined pair`: gets the invite for `byline join --nearby`. It talks to the newcomer on standard
/// error and standard input.
struct PairCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pair", abstract: "Get an invite from an admin nearby.", shouldDisplay: false)

    @ParentCommand var daemon: Bylined
    @Option var name: String
    @Option var device: String
    @Option var seconds: Int

    private static let howToOpen =
        "an admin must press Add a colleague on the board, or run `byline invite --nearby`"

    func run() async throws {
        // The invite's code is in memory.
        _ = set_dumpable(0)
        try await answer {
            let party = Party(
                editor: try Text(name, limit: VocabularyLimits.nameBytes),
                device: try Text(device, limit: VocabularyLimits.nameBytes))
            let door = try await choose(among: find())
            do {
                return try await pair(awaitTurn(at: door, as: party))
            } catch let failure as PairingFailure {
                throw Obstacle(Self.text(for: failure))
            }
        }
    }

    private func find() async throws -> [NearbyDoor] {
        var settings = NetworkSettings(of: try HomeLocation(home: daemon.home))
        if !daemon.network.interfaces.isEmpty { settings.interfaces = daemon.network.interfaces }
        let finder = DoorFinder(settings)
        let end = ContinuousClock.now + .seconds(seconds)
        var doors = await finder.search()
        if doors.isEmpty { try say("Looking for an open newsroom: \(Self.howToOpen).") }
        var unreached: [String] = []
        while doors.isEmpty, .now < end {
            try await Task.sleep(for: DaemonLimits.doorTick)
            doors = await finder.search()
            let hosts = await finder.unreachedHosts
            guard unreached.isEmpty, !hosts.isEmpty else { continue }
            unreached = hosts
            try say(Self.text(forUnreached: hosts).asSentence)
        }
        guard doors.isEmpty else { return doors }
        guard unreached.isEmpty else { throw Obstacle(Self.text(forUnreached: unreached)) }
        throw Obstacle(
            "no open newsroom was found on this network; \(Self.howToOpen). Where mDNS does not "
                + "pass, as over a VPN, a code from `byline invite` works")
    }

    private func choose(among doors: [NearbyDoor]) async throws -> NearbyDoor {
        for (index, door) in doors.enumerated() {
            try say(
                "\(index + 1). \(door.newsroom), opened by \(door.editor) on \(door.device) "
                    + "(\(door.address))")
        }
        guard doors.count > 1 else { return doors[0] }
        let number = Int(try await ask("Which one? [1-\(doors.count)]")) ?? 0
        guard (1...doors.count).contains(number) else {
            throw Obstacle("no newsroom was chosen; run the command again, and enter its number")
        }
        return doors[number - 1]
    }

    /// A script does not wait.
    private func awaitTurn(at door: NearbyDoor, as party: Party) async throws -> DoorQueue.Showing {
        let queue = DoorQueue(at: door.address, as: party, mayWait: isatty(STDIN_FILENO) == 1)
        if let showing = try await queue.knock() { return showing }
        try say("Somebody else is joining there. Waiting for your turn, for up to five minutes.")
        while true {
            try await Task.sleep(for: .milliseconds(Int.random(in: PairingLimits.turnPause)))
            if let showing = try await queue.knock() { return showing }
        }
    }

    private func pair(_ showing: DoorQueue.Showing) async throws -> DeliveredInvite {
        let visit = showing.visit
        let digits = showing.digits
        let door = showing.door
        try say("To join \(door.newsroom), read these digits to \(door.editor): \(digits)")
        try await visit.awaitAcceptance()
        let reply = try await ask("Does \(door.editor)'s screen say that the digits match? [y/N]")
        guard ["y", "yes"].contains(reply) else {
            throw Obstacle("you have not confirmed, so nothing changed")
        }
        return try await visit.confirm()
    }

    private func say(_ line: String) throws { try StandardStream.error.write(line + "\n") }

    private func ask(_ question: String) async throws -> String {
        try StandardStream.error.write(question + (isatty(STDIN_FILENO) == 1 ? " " : "\n"))
        return await onThread { StandardStream.readLine() ?? "" }.lowercased().filter {
            !$0.isWhitespace
        }
    }

    private static func text(forUnreached hosts: [String]) -> String {
        "an open newsroom was heard at \(hosts.joined(separator: ", ")), but could not be reached; "
            + "a firewall there probably blocks Byline, so ask the admin to run `byline doctor`, "
            + "or to allow it, as with `sudo ufw allow Byline`"
    }

    private static func text(for failure: PairingFailure) -> String {
        switch failure {
        case .busy: "somebody else is joining there; try again in a moment"
        case .wrongDigits: "the admin has typed other digits; try again, which gives new ones"
        case .late: "that took too long; try again, and finish within two minutes"
        case .closed, .abandoned: "that newsroom has stopped waiting for you; \(howToOpen)"
        case .invalid: "that machine does not answer like Byline; ask the admin for a code"
        }
    }
}
