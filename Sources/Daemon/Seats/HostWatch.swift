internal import BylineClient
internal import LocalAPI
internal import NIOHTTP1

/// What the gateway knows of its host, from the host's daemon.
actor HostWatch {
    struct View: Sendable {
        let status: Status
        let members: [Member]

        /// Returns whether a seat is still a member. The seats of a removed host are not.
        func includes(_ seat: String) -> Bool {
            [seat, status.identity.member].allSatisfy { id in members.contains { $0.member == id } }
        }
    }

    /// The response to `GET /v1/documents`.
    struct Documents: Codable, Sendable { let articles: [String] }

    nonisolated let client: DaemonClient
    private var latest: (view: Task<View, any Error>, at: ContinuousClock.Instant)?
    private var listing: (all: Task<Documents?, Never>, of: [Int], at: ContinuousClock.Instant)?

    init(_ home: HomeLocation) { client = DaemonClient(socketPath: home.socket) }

    /// Returns the host's state, which is at most a tick old unless `isFresh`.
    func view(isFresh: Bool = false) async throws(APIError) -> View {
        if isFresh || latest.map({ .now - $0.at >= SeatLimits.tick }) ?? true {
            let view = Task { [client] in
                View(status: try await client.status(), members: try await client.members())
            }
            latest = (view, .now)
        }
        guard let view = try? await latest?.view.value else { throw Self.silent }
        return view
    }

    /// Returns the names of the host's folders and articles, but no paths, alerts or conflicts.
    func folders() async throws(APIError) -> FolderList {
        guard let own = try? await client.folders().folders else { throw Self.silent }
        let shown = own.filter { !$0.name.isEmpty }.map { folder in
            var shown = FolderReport(name: folder.name, path: "", mode: folder.mode)
            (shown.fileCount, shown.files) = (folder.fileCount, folder.files)
            shown.openOutside = folder.openOutside
            return shown
        }
        var list = FolderList(folders: shown, alerts: [])
        list.openAlerts = []
        return list
    }

    func documents() async throws(APIError) -> Documents {
        if let all = await listing?.all.value { return all }
        return Documents(articles: try await folders().folders.flatMap(\.files).map(\.article))
    }

    /// Lists all files, if a folder has more than its report names. The host runs a program for
    /// that, so it is done on the gateway's schedule and never for a guest's request.
    func refreshListing() async {
        guard let folders = try? await folders().folders else { return }
        guard folders.contains(where: { $0.fileCount > $0.files.count }) else {
            return listing = nil
        }
        let counts = folders.map(\.fileCount)
        guard listing.map({ $0.of != counts || .now - $0.at > SeatLimits.listingAge }) ?? true
        else { return }
        listing = (Task { [client] in try? await client.fetch("/v1/documents") }, counts, .now)
    }

    private static let silent = APIError.unavailable(
        "Byline on your seat's host does not answer; try again in a moment")
}
