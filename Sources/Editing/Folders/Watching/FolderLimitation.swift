package import BylineClient
internal import DocumentIO
package import FolderIdentity
internal import SystemAccess
internal import SystemPackage

/// Why a folder's saves without a marker are not kept, or their overwrites not reported.
package enum FolderLimitation: Sendable {
    /// Reading a document could break a save, as on SMB.
    case unsafeToRead
    case polled
    /// Other users' writes look like this editor's.
    case sharedLocalDisk
    /// The sync tool's downloads look like this editor's writes.
    case unknownSyncTool
    /// The kernel refuses fanotify.
    case readsUnseen

    var keepsSaves: Bool { ![.unsafeToRead, .polled].contains(self) }

    /// Returns the limitation that follows from a folder's kind, if there is one.
    static func ofSaves(in entry: FolderSettings.Entry) -> FolderLimitation? {
        let mount = Mount(covering: entry.root)
        if !mount.isSafeToRead { return .unsafeToRead }
        if entry.poll == true { return .polled }
        if entry.mode == .share { return mount.isOnNetwork ? nil : .sharedLocalDisk }
        return SyncTool.carrying(entry.root).areRecognized ? nil : .unknownSyncTool
    }

    /// Examines a folder without its watcher, and so only at its root. Returns nil if the folder
    /// has no limitation, is unavailable, or belongs to the always-on member, which saves nothing.
    package static func sentence(about entry: FolderSettings.Entry, in home: HomeLocation)
        -> String?
    {
        guard home.state != HomeLocation.alwaysOn else { return nil }
        let sentence = unlessHung { () -> String? in
            guard let folder = try? Folder.at(entry.root) else { return nil }
            if let cause = ofSaves(in: entry) { return cause.sentence(about: folder.name) }
            let seesReads = Fanotify(wake: {})?.add(entry.path) != nil
            return seesReads ? nil : readsUnseen.sentence(about: folder.name)
        }
        return sentence ?? nil
    }

    /// Whole sentences, in English.
    func sentence(about folder: String) -> String {
        sentence(about: folder, Wording(about: "", language: "en"))
    }

    func sentence(about folder: String, _ words: Wording) -> String {
        let name = ["folder": folder]
        let loss =
            keepsSaves
            ? words.t(
                "In {folder}, Byline keeps what you save in programs such as GNOME Text Editor, "
                    + "Scribus or GIMP, but does not warn of their overwrites.", name)
            : words.t(
                "In {folder}, Byline keeps no earlier versions of what you save in programs "
                    + "such as GNOME Text Editor, Scribus or GIMP, and does not warn of their "
                    + "overwrites.",
                name)
        let advice = words.t("Claim an article on the board before you open it in such a program.")
        return words.join([loss, cause(in: words), advice])
    }

    private func cause(in words: Wording) -> String {
        switch self {
        case .unsafeToRead:
            words.t("Reading a file on this kind of network share can make a save fail.")
        case .polled: words.t("It only checks this folder at intervals.")
        case .sharedLocalDisk:
            words.t("On a shared disk, it cannot tell your saves from a colleague's.")
        case .unknownSyncTool: words.t("It cannot tell your saves from this sync tool's downloads.")
        case .readsUnseen: words.t("This system does not tell it which files you open there.")
        }
    }
}

extension [SyncTool] {
    /// Whether every write of these tools can be told from this editor's.
    var areRecognized: Bool { !isEmpty && !contains { $0.kind == .dropbox } }
}
