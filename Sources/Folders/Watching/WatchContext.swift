internal import BylineClient

/// What all parts of the watcher share during a pass.
final class WatchContext {
    let client: DaemonClient
    let user = LocalUser.current
    /// Asks for another pass at once.
    let wake: @Sendable () -> Void
    let log: @Sendable (String) -> Void
    var versions: VersionStore
    var newsroom = NewsroomMirror.View()
    /// Whether a file was copied since the store was last pruned.
    var hasCopied = true
    /// How soon the next pass is needed.
    private(set) var pause = FolderLimits.idlePause

    init(
        client: DaemonClient, versions: VersionStore, wake: @escaping @Sendable () -> Void,
        log: @escaping @Sendable (String) -> Void
    ) {
        (self.client, self.versions, self.wake, self.log) = (client, versions, wake, log)
    }

    func beginPass(_ newsroom: NewsroomMirror.View) {
        (self.newsroom, pause) = (newsroom, FolderLimits.idlePause)
    }

    func lookAgain(within limit: Duration) { pause = min(pause, limit) }

    /// Tells the editor, through the daemon's desktop notifications and board.
    func alert(_ event: EventName, _ article: String, _ text: String, session: String? = nil) async
    {
        log(text)
        try? await client.alert(FileAlert(event, article: article, text: text, session: session))
    }
}
