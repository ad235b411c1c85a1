internal import BylineClient
internal import LocalAPI
internal import NewsroomAPI

extension Settings {
    /// `GET /v1/settings`: the current settings, and which of them a restart would change.
    func route(at home: HomeLocation) -> Route {
        Route(.get, "/v1/settings") { _ in
            try await runOffLoop {
                let peers = try await DaemonClient(socketPath: home.socket).peers()
                let next = Result { try Settings.effective(at: home, beside: typed) }
                return report(file: home.settings, next: next, peers: peers.map(\.address))
            }
        }
    }

    /// Compares the settings in use with those of the `next` start. `peers` are the addresses in
    /// use, which can change while the daemon runs.
    func report(
        file: String, next: Result<Settings, any Error>, peers: [String]
    ) -> DaemonSettings {
        let coming = (try? next.get().all) ?? all
        let peers = peers.map(PeerAddress.canonical)
        var (current, changed) = ([Setting](), [String]())
        for (started, coming) in zip(all, coming) {
            guard started.name == Setting.peer else {
                current.append(started)
                if started.value != coming.value { changed.append(started.name) }
                continue
            }
            let source = [coming, started].first { Set($0.addresses) == Set(peers) }
            current.append(
                source
                    ?? Setting(
                        started.name, peers.isEmpty ? "none" : peers.joined(separator: ", "),
                        from: started.origin + Setting.changedSuffix))
            if source != coming, coming.override == nil { changed.append(started.name) }
        }
        var report = DaemonSettings(settings: current, file: file)
        switch next {
        case .success: report.changed = changed
        case .failure(let error): report.problem = "\(error)"
        }
        return report
    }
}
