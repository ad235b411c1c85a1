internal import BylineClient
internal import DocumentIO
internal import Documents
internal import Languages

/// Delivers alerts to the holder of an article, who is this machine's editor or one of its guests.
final class HolderAlerts {
    /// They wait while the daemon or the gateway restarts.
    private var pending: [(holder: Holder, alert: FileAlert)] = []

    func add(
        for lock: Lock, in newsroom: NewsroomMirror.View, writer: String? = nil,
        text: (Wording) -> String
    ) {
        var alert = FileAlert(
            .fileChanged, article: lock.article,
            text: text(Wording(terminalAbout: lock.article, now: .now)).withoutControls)
        alert.editorText = text(newsroom.wording(about: lock.article))
        alert.writer = writer
        if !lock.holder.isSelf {
            alert.translations = Language.all.reduce(into: [String: String]()) {
                $0[$1.code] = text(newsroom.wording(about: lock.article, in: $1.code))
            }
        }
        pending = pending.suffix(FolderLimits.pendingAlerts - 1) + [(lock.holder, alert)]
    }

    /// Passes a watcher's notice on, if a guest of this machine holds its article.
    func add(_ notice: ChangeNotice, by sender: Holder, in newsroom: NewsroomMirror.View) {
        guard notice.replaced == nil, let lock = newsroom.lock(of: notice.article),
            newsroom.isOwnGuest(lock.holder)
        else { return }
        add(for: lock, in: newsroom, writer: notice.kind == .written ? sender.member : nil) {
            notice.textForGuest(sender: sender.editor, $0)
        }
    }

    func send(through client: DaemonClient) async {
        for (holder, alert) in exchange(&pending, with: []) {
            do {
                try await holder.isSelf
                    ? client.alert(alert) : client.alert(alert, toGuest: holder.member)
            } catch {
                pending.append((holder, alert))
            }
        }
    }
}
