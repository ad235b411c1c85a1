extension Rule {
    /// Names that were replaced, each with its replacement and the directory to which that applies.
    private static let replacements: [Substring: (name: String, directory: String)] = [
        "wish": ("waitRequest", ""), "heir": ("recipient", ""),
        "obstacle": ("blockingLock", "Sources/Editing/"), "Obstacles": ("VoteConflicts", ""),
        "FileSigns": ("FileScan", ""), "FileStatus": ("FileScan", ""),
        "ProgramSigns": ("ProgramStatus", ""),
        "FileStamp": ("FileMetadata", ""), "Notices": ("AlertState", "Sources/Editing/"),
        "ChangeNotice": ("ChangeMessage", ""), "ConflictNews": ("ConflictSync", ""),
        "Hint": ("DiscoveredAddress", "Sources/Core/"), "CardWatch": ("InterfaceMonitor", ""),
        "FollowedFiles": ("MarkerlessSaves", ""), "FreeSaves": ("MarkerlessSaves", ""),
        "isLastThin": ("isLastReplaceable", ""), "OwnDocument": ("OpenPrograms", ""),
        "WatcherLock": ("SingleInstanceLock", ""), "WrittenFile": ("CommandDocument", ""),
        "WriterShell": ("CommandDocument", ""), "NetworkCard": ("InterfaceReport", ""),
        "twin": ("duplicate", ""), "clone": ("duplicate", "Sources/"),
        "cards": ("interfaces", "Sources/"), "hint": ("address", "Sources/Core/"),
        "Watcher": ("WatcherRole", "Sources/Editing/"), "takeHolder": ("handleHolderChange", ""),
        "newsroom": ("articleView", "Sources/Editing/Documents/"),
    ]

    /// Generated code and the released API keep their names. So do enum cases and pinned keys,
    /// which stored data and recorded runs contain.
    static let retiredNames = Rule(
        "no declaration has a retired name",
        in: { $0.isSwift && !["BylineClient", "Redux"].contains($0.target) }
    ) { file, index in
        let words = file.code[index].split { !$0.isLetter && !$0.isNumber }
        let keywords: Set<Substring> = ["let", "var", "func", "struct", "class", "enum"]
        for (keyword, name) in zip(words, words.dropFirst()) where keywords.contains(keyword) {
            guard let new = replacements[name], file.path.hasPrefix(new.directory) else { continue }
            return file.finding(index, "`\(name)` is a retired name", instead: "use `\(new.name)`")
        }
        return nil
    }
}
