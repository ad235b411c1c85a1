internal import BylineClient
internal import Folders
internal import FoundationEssentials
internal import Languages

/// Tells the editor that her daemon is away while she has a document open, and withdraws that.
///
/// It calls `busctl`, because `byline` links no D-Bus library. Without that program or a session
/// bus, it does nothing.
struct AbsenceNotification {
    let home: HomeLocation

    /// Returns when the watcher has ended, which also withdraws the notification.
    func follow(_ contacts: AsyncStream<FolderWatcher.Contact>) async {
        var id: String?
        var lastSettings: [Setting]?
        for await contact in contacts {
            await withdraw(id.take())
            switch contact {
            case .restored:
                lastSettings = try? await DaemonClient(socketPath: home.socket).settings().settings
            case .missed:
                let settings = if let lastSettings { lastSettings } else { await nextSettings() }
                let isSilenced = settings.contains { $0.name == "no-notify" && $0.value == "true" }
                if !isSilenced { id = await show() }
            }
        }
        await withdraw(id)
    }

    /// The settings of the daemon's next start; none if they are invalid, and so keep it away.
    private func nextSettings() async -> [Setting] {
        let command = [DaemonProgram.path, "settings"] + (home.named.map { ["--home", $0] } ?? [])
        let output = await DaemonProgram.output(of: command)
        return (try? APICoding.decode([Setting].self, from: Data(output.utf8))) ?? []
    }

    /// Returns the notification's id.
    private func show() async -> String? {
        let words = Wording(about: "", language: home.language.code)
        let body = words.join([
            words.t("Byline is not running, so your open documents are not protected."),
            words.t("Choose Byline in the application menu."),
        ])
        // It has no buttons and no expiry. With the hint `desktop-entry`, GNOME would close it when
        // busctl ends.
        let reply = await call(
            "Notify", "susssasa{sv}i", "Byline", "0", "", "Byline", body, "0", "0", "0")
        return reply.split(whereSeparator: \.isWhitespace).last.map(String.init)
    }

    private func withdraw(_ id: String?) async {
        if let id { _ = await call("CloseNotification", "u", id) }
    }

    private func call(_ arguments: String...) async -> String {
        let service = "org.freedesktop.Notifications"
        let method = [
            "busctl", "--user", "call", service, "/org/freedesktop/Notifications", service,
        ]
        return await DaemonProgram.output(of: method + arguments)
    }
}
