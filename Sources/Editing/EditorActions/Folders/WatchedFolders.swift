package import BylineClient
internal import DocumentIO
package import FolderIdentity
internal import Folders
internal import SystemAccess
internal import SystemPackage

/// How an action talks to an editor at a terminal. By default, there is none.
package struct Dialogue {
    /// Returns nil if nobody can answer.
    let ask: (String) -> String?
    let show: ([String]) throws -> Void

    package init(
        ask: @escaping (String) -> String? = { _ in nil },
        show: @escaping ([String]) throws -> Void = { _ in }
    ) {
        self.ask = ask
        self.show = show
    }
}

/// Adds and removes the folders of a home.
package struct WatchedFolders {
    private let home: HomeLocation
    private let dialogue: Dialogue

    package init(in home: HomeLocation, dialogue: Dialogue = Dialogue()) {
        self.home = home
        self.dialogue = dialogue
    }

    /// Adds a folder, or changes how it is watched. Returns what was done, for a terminal.
    ///
    /// - Parameter configure: changes the folder's other settings, and the limits of versions.
    @discardableResult
    package func add(
        _ request: FolderRequest, among members: [Presence],
        configure: (inout FolderSettings.Entry, inout VersionLimits?) -> Void = { _, _ in }
    ) throws -> (steps: [String], warnings: [String]) {
        let setup = try FolderSetup(in: home, among: members)
        let root = FilePath(request.path).resolved
        if let known = setup.settings.entry(of: root) {
            if let name = known.name { try Folder.repair(at: known.root, name: name) }
        } else {
            try setup.refuseHome(root)
        }
        let plan = try setup.plan(for: request.path, givenName: request.name)
        if !request.replaces { try confirm(plan) }
        var settings = setup.settings
        if let replaced = plan.replaced { settings.remove(replaced) }
        let candidate = plan.candidate
        let old = settings.entry(of: candidate.root)
        let knownMode = old?.mode ?? candidate.recognizedMode ?? plan.replaced?.mode
        let mode = try request.mode ?? knownMode ?? askForMode(of: candidate)
        var entry =
            old ?? plan.replaced ?? FolderSettings.Entry(path: candidate.root.string, mode: mode)
        entry.path = candidate.root.string
        entry.mode = mode
        configure(&entry, &settings.versions)
        let naming = FolderNaming(candidate: candidate, members: members, settings: settings)
        // A folder that has lost its .byline gets its old name back.
        let name = try naming.choose(
            given: request.name ?? (candidate.existing == nil ? entry.name : nil), in: dialogue)
        try settings.checkRoom(for: candidate.root, named: name)
        var steps: [String] = []
        if candidate.existing == nil {
            let folder = try Folder.create(at: candidate.root, name: name)
            DocumentNotes(in: home.directory).registerNaming(of: folder)
            steps.append("Wrote \(candidate.root)/\(Folder.nameFile).")
        }
        entry.name = name
        steps += try SyncSetup(
            candidate: candidate, writesIgnores: request.writesIgnores, dialogue: dialogue
        ).run(for: &entry)
        settings.set(entry)
        try settings.save(in: home)
        if let leftover = plan.leftover, (try? leftover.remove()) != nil {
            steps.append("Deleted \(leftover).")
        }
        if let replaced = plan.replaced { steps.append("\(replaced.path) is no longer watched.") }
        let kind = mode == .share ? "network share" : "synced folder"
        steps.append("Added \(candidate.root) as the \(kind) \(name).")
        if let limitation = FolderLimitation.sentence(about: entry, in: home) {
            steps.append(limitation)
        }
        let warnings = [naming.nameWarning(about: name), modeWarning(about: mode, of: candidate)]
        return (steps, warnings.compactMap(\.self))
    }

    /// Stops watching a folder, and returns its path.
    @discardableResult
    package func remove(_ directory: String) throws -> String {
        var settings = try FolderSettings.load(from: home)
        guard let entry = settings.entry(of: FilePath(directory)) else {
            throw Problem(.notWatched, directory)
        }
        // A running watcher removes the markers itself.
        if !SingleInstanceLock.isTaken(home: home) {
            try FolderWatcher(home: home) { _ in }.cleanUp(entry.path)
        }
        settings.remove(entry)
        try settings.save(in: home)
        return entry.path
    }

    private func confirm(_ plan: FolderSetup.Plan) throws(Problem) {
        let changes = [
            plan.replaced.map { "stop watching \($0.path)" }, plan.leftover.map { "delete \($0)" },
        ].compactMap(\.self).joined(separator: " and ")
        guard !changes.isEmpty else { return }
        let answer = dialogue.ask("Byline must first \(changes). Continue? [y/N]")
        guard !["y", "yes"].contains(answer?.lowercased()) else { return }
        throw Problem(.replacesFolder, plan.candidate.root.string, detail: changes)
    }

    private func askForMode(of candidate: FolderCandidate) throws(Problem) -> FolderMode {
        let question =
            "Do all editors open the same files (share), or does each machine have its own, "
            + "synced by a tool or git (copy)? [share/copy]"
        guard let answer = dialogue.ask(question)?.lowercased(), !answer.isEmpty,
            let mode = [FolderMode.copy, .share].first(where: { $0.rawValue.hasPrefix(answer) })
        else { throw Problem(.modeNeeded, candidate.root.string) }
        return mode
    }

    private func modeWarning(about mode: FolderMode, of candidate: FolderCandidate) -> String? {
        let tool = SyncTool.carrying(candidate.root).first { $0.kind != .git }
        if mode == .share, let tool {
            return "\(tool.kind.rawValue) syncs this directory; if every machine has its own "
                + "files, add it again with --copy"
        }
        guard mode == .copy, tool == nil, candidate.isOnNetwork else { return nil }
        return "this directory is on a network file system; if colleagues open the same files, add "
            + "it again with --share"
    }
}
