internal import BylineClient
internal import LocalAPI
internal import NewsroomAPI

extension Settings {
    /// `GET /v1/settings`: the current settings, and which of them a restart would change.
    func route(at home: HomeLocation) -> Route {
        Route(.get, "/v1/settings") { _ in await runOffLoop { report(at: home) } }
    }

    private func report(at home: HomeLocation) -> DaemonSettings {
        var report = DaemonSettings(settings: all, file: home.settings)
        do {
            let next = try Settings.effective(at: home, beside: typed)
            report.changed = zip(all, next.all).filter { $0.value != $1.value }.map(\.0.name)
        } catch {
            report.problem = "\(error)"
        }
        return report
    }
}
