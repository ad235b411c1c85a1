internal import BylineClient
internal import LocalAPI
internal import NIOHTTP1

/// What the gateway knows of its host, from the host's daemon.
///
/// A seat always hears its host. If the host is cut off, the seat would take the colleagues for
/// gone, so the gateway then stops the seats and answers with status 503.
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
    private let home: HomeLocation

    init(_ home: HomeLocation) {
        self.home = home
        client = DaemonClient(socketPath: home.socket)
    }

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
            shown.fileCount = folder.fileCount
            shown.files = folder.files
            shown.openOutside = folder.openOutside
            return shown
        }
        var list = FolderList(folders: shown, alerts: [])
        list.protection = try await view().status.protection?.forGuest
        return list
    }

    func documents() async throws(APIError) -> Documents {
        let folders = try await folders().folders
        let isCut = folders.contains { $0.fileCount > $0.files.count }
        let all = isCut ? try? SeatFiles(of: home).read([String].self, at: home.guestListing) : nil
        return Documents(
            articles: Set(folders.flatMap(\.files).map(\.article)).union(all ?? []).sorted())
    }

    private static var silent: APIError {
        APIError(.unavailable) {
            $0.t(
                "The machine that hosts your guest account does not answer. Try again in a moment.")
        }
    }
}

extension Protection {
    /// The host's protection as its guest sees it. She cannot repair it, and learns no path.
    fileprivate var forGuest: Protection {
        guard state == .unprotected else { return self }
        return Protection(
            state, code: code, folder: folder, text: guestText(.terminal),
            editorText: guestText(.editor))
    }

    private func guestText(_ words: Wording) -> String {
        let cause =
            switch (isAboutFolders, folder) {
            case (true, let name?):
                words.t("Byline cannot watch {folder} for you.", ["folder": name])
            case (true, nil): words.t("Byline cannot watch the folders for you.")
            case (false, _):
                words.t("Byline has a problem on the machine that hosts your guest account.")
            }
        return words.join([cause, words.t("Tell your administrator.")])
    }
}
