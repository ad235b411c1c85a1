internal import BylineClient
internal import Folders

/// Records a save by the command of `byline edit`, if the article is a file in a folder.
///
/// The watcher may not see that save in time, because the lock ends as soon as the command exits.
struct EditedFile {
    private let file: FolderFile
    private let opened: String?
    /// Nil unless the editor has added the folder; nothing else would prune the versions.
    private let store: VersionStore?

    /// Reads the file before the command runs; nil if the argument is an id.
    init?(_ argument: String, home: HomeLocation) {
        guard let file = try? FolderFile.named(argument) else { return nil }
        (self.file, opened) = (file, VersionStore.revision(of: file))
        let settings = try? FolderSettings.load(from: home)
        store = settings?.entry(of: file.folder.root).map { _ in
            VersionStore(in: home.state, limits: settings?.versions)
        }
        keep(because: .opened)
    }

    func recordSave(in session: String, through client: DaemonClient) async {
        guard let revision = VersionStore.revision(of: file), revision != opened,
            // An earlier revision may have arrived by sync meanwhile.
            (try? await client.revisions(of: file.article))?.known.contains(revision) == false
        else { return }
        let request = LockRequest { ($0.session, $0.revision) = (session, revision) }
        guard (try? await client.saved(file.article, request))?.outcome == .saved else { return }
        keep(because: .saved)
    }

    private func keep(because reason: VersionStore.Reason) {
        do {
            try store?.keep(file, because: reason)
        } catch {
            Output.error("byline: warning: no version of \(file.article) is kept: \(error)")
        }
    }
}
