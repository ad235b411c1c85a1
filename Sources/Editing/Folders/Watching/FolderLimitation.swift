package import BylineClient
package import DocumentIO

/// Why a folder's saves without a marker are not kept, or their overwrites not reported.
package enum FolderLimitation: Sendable {
    /// Reading a document could break a save, as on SMB.
    case unsafeToRead
    case polled
    /// Other users' writes look like this editor's.
    case sharedLocalDisk
    /// The sync tool's downloads look like this editor's writes.
    case unknownSyncTool
    /// The kernel refuses fanotify. Saves are still kept.
    case readsUnseen

    /// Returns why a folder's saves cannot be kept; nil if they can.
    static func ofSaves(in entry: FolderSettings.Entry) -> FolderLimitation? {
        let mount = Mount(covering: entry.path)
        if !mount.isSafeToRead { return .unsafeToRead }
        if entry.poll == true { return .polled }
        if entry.mode == .share { return mount.isOnNetwork ? nil : .sharedLocalDisk }
        return SyncTool.carrying(entry.path).areRecognized ? nil : .unknownSyncTool
    }

    /// Examines a folder without its watcher, and so only at its root. Returns nil if the folder
    /// has no limitation, is unavailable, or belongs to the always-on member, which saves nothing.
    package static func sentence(about entry: FolderSettings.Entry, in home: HomeLocation)
        -> String?
    {
        guard home.state != HomeLocation.alwaysOn else { return nil }
        let sentence = unlessHung { () -> String? in
            guard let folder = try? Folder.at(entry.path) else { return nil }
            if let cause = ofSaves(in: entry) { return cause.sentence(about: folder.name) }
            let seesReads = Fanotify(wake: {})?.add(entry.path) != nil
            return seesReads ? nil : readsUnseen.sentence(about: folder.name)
        }
        return sentence ?? nil
    }

    /// One whole sentence, in English.
    func sentence(about folder: String) -> String { sentence(about: folder, .terminal).asSentence }

    func sentence(about folder: String, _ words: Wording) -> String {
        let name = ["folder": folder]
        return switch self {
        case .unsafeToRead:
            words.t(
                "In {folder}, saves without a marker are not kept, because reading a file on "
                    + "this kind of share can make a save fail.", name)
        case .polled:
            words.t(
                "In {folder}, saves without a marker are not kept, because the folder is only "
                    + "polled.", name)
        case .sharedLocalDisk:
            words.t(
                "In {folder}, saves without a marker are not kept, because on a shared local "
                    + "disk they cannot be told from a colleague's.", name)
        case .unknownSyncTool:
            words.t(
                "In {folder}, saves without a marker are not kept, because they cannot be told "
                    + "from this sync tool's downloads.", name)
        case .readsUnseen:
            words.t(
                "In {folder}, saves without a marker are kept, but their overwrites are not "
                    + "reported, because the kernel refuses fanotify there.", name)
        }
    }
}

extension [SyncTool] {
    /// Whether every write of these tools can be told from this editor's.
    var areRecognized: Bool { !isEmpty && !contains { $0.kind == .dropbox } }
}
