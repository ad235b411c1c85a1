internal import DocumentNames
internal import SystemAccess
internal import SystemPackage

extension Folder {
    /// Returns whether one of the folder's documents passes a test; nil if the search was cut
    /// short. It reads the directories near the top first.
    ///
    /// - Parameters:
    ///   - room: the number of files and directories that it may still look at.
    ///   - passes: gets a document's directory, relative to the root, and its name.
    package func hasDocument(
        within room: inout Int, where passes: (_ directory: String, _ name: String) -> Bool
    ) -> Bool? {
        var unread: ArraySlice = [""]
        while let directory = unread.popFirst() {
            let path = absolute(directory)
            let entries = (try? path.list())?.entries ?? []
            if entries.isEmpty, path.isUnreachable { return nil }
            // A folder inside this one gives its files other ids.
            guard directory.isEmpty || !entries.contains(where: { $0.name == Self.nameFile }) else {
                continue
            }
            for entry in entries {
                room -= 1
                guard room >= 0 else { return nil }
                guard FileName.isDocument(entry.name) else { continue }
                if entry.isDirectory { unread.append(PathText.join(directory, entry.name)) }
                if entry.isFile, passes(directory, entry.name) { return true }
            }
        }
        return false
    }
}
