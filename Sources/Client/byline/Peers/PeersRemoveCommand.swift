internal import ArgumentParser
internal import BylineClient

struct PeersRemoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Stop connecting to an address.",
        discussion: """
            This does not remove the member, whose daemon can still connect to yours or be found \
            on the network. To remove a member, use `byline remove`.

            EXAMPLES
              byline peers remove 10.8.0.1
            """)

    @Argument(help: ArgumentHelp("An address that `byline peers` lists.", valueName: "address"))
    var addresses: [String]

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        var seen = Set<String>()
        let removed = addresses.map(PeerAddress.canonical).filter { seen.insert($0).inserted }
        let (lists, lines) = try await PeerLists.exclusively(at: daemon.home.location()) {
            var lists = try await PeerLists(daemon.home)
            let stored = try await lists.stored()
            let lines = try removed.flatMap { try describe(removing: $0, from: lists, stored) }
            try await lists.change(removing: removed)
            return (lists, lines)
        }
        try PeerText.finish(lists, json: daemon.json, lines)
    }

    /// Returns what removing an address will have done, or throws if it cannot be removed.
    private func describe(
        removing address: String, from lists: PeerLists, _ stored: [String]
    ) throws(Failure) -> [String] {
        let peer = lists.peer(at: address)
        guard stored.contains(address) || peer != nil && lists.isDaemonRunning else {
            throw Failure(.other, Self.absence(of: address, isInUse: peer != nil, lists))
        }
        let place = stored.contains(address) ? lists.home.settings : "the running daemon"
        let done = "Removed \(address) from \(place)."
        guard let holder = peer?.holder, !holder.isSelf else { return [done] }
        return [
            done,
            "\(holder.editor) on \(holder.device) is still a member, and can still connect. "
                + "`byline remove` removes a member.",
        ]
    }

    private static func absence(of address: String, isInUse: Bool, _ lists: PeerLists) -> String {
        if isInUse {
            let remedy =
                lists.setting?.override.map { "remove it from \($0)" }
                ?? "\(lists.home.restartAdvice) to stop using it"
            return "\(address) is not in \(lists.home.settings); \(remedy)"
        }
        let known = lists.peers.map(\.address)
        return "\(address.prefix(64)) is not a configured address; "
            + (known.isEmpty ? "there are none" : "choose from \(known.joined(separator: ", "))")
    }
}
