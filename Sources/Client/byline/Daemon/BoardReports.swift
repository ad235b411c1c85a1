internal import BylineClient

// What the board shows without being asked, and several commands must show too.

extension DaemonOptions {
    /// Returns the sentence for a machine that is no longer a member, whose lists are out of date.
    /// With `--json` it also goes to standard error.
    func removalMessage() async -> String? {
        let status = try? await home.ask { try await $0.status() }
        guard let warning = status?.warningDetails?.first(where: { $0.code == .excluded }) else {
            return nil
        }
        if json { Output.error("byline: warning: \(warning.text)") }
        return warning.text.asSentence
    }
}

extension DaemonClient {
    /// The watcher's alerts that still apply, such as an overwritten save: the latest of each kind
    /// for each file.
    func openAlerts() async -> [Event] {
        let alerts = (try? await folders())?.openAlerts ?? []
        var seen: Set<[String?]> = []
        return alerts.reversed().filter { seen.insert([$0.article, $0.name.rawValue]).inserted }
            .reversed()
    }

    func dismissMove() async throws(ClientError) {
        let _: EmptyResult = try await fetch("/v1/machine/dismiss-move", EmptyResult())
    }
}
