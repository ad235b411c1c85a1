package import BylineClient
internal import Documents
internal import Glibc

extension SeenMarker {
    /// Reports a document as open outside Byline, if another user or machine wrote this marker.
    package func openOutside(_ document: String, in folder: Folder, user: LocalUser) -> FolderReport
        .OpenOutside?
    {
        guard let marker, marker.author == .editor, documents.contains(document) else { return nil }
        let isOwnFile =
            marker.wasRead && metadata.owner == geteuid() && !marker.program.rules.namesUser
        let namesThisUser =
            marker.login ?? marker.user == user.login && isFromThisMachine(in: folder, user: user)
        guard !isOwnFile, !namesThisUser else { return nil }
        var outside = FolderReport.OpenOutside(
            article: folder.article(of: document), program: marker.program.rawValue,
            user: marker.user.map { String($0.prefix(64)).withoutControls })
        outside.since = Timestamp(since1970: metadata.modified)
        let others = documents.filter { $0 != document }.prefix(FolderLimits.warnings)
        outside.alternatives = others.isEmpty ? nil : others.map(folder.article)
        return outside
    }

    /// Whether its program is known to have no changes. Reading is not editing.
    package var isOnlyViewed: Bool {
        name.kind == .swap && marker?.pid != nil && marker?.isDirty == false
    }
}

extension FolderFile {
    /// Looks for the marker of another user or machine that may be editing the file.
    ///
    /// - Parameter isTextEditor: the caller serves a text editor, whose own marker cannot be told
    ///   from another on SMB.
    package func findOutsideMarker(isTextEditor: Bool) -> FolderReport.OpenOutside? {
        let directory = Path.split(relativePath).directory
        var table = MarkerTable(folder: folder, listings: Listings(on: Mount(of: path)))
        let names = Files.names(in: folder.absolute(directory)).filter { MarkerName($0) != nil }
        table.refresh(names.map { Path.join(directory, $0) })
        return table.markers.sorted { $0.key < $1.key }.lazy.map(\.value).filter { seen in
            let mayBeOwn =
                seen.marker?.wasRead == false && seen.name.kind.program.rules.changes != .hidden
            return !seen.isOnlyViewed
                && !(isTextEditor && mayBeOwn)
        }.compactMap { $0.openOutside(relativePath, in: folder, user: .current) }.first
    }

    /// Whether the file has a LibreOffice marker that this user's LibreOffice did not write.
    package var hasForeignOfficeMarker: Bool {
        let (directory, name) = Path.split(relativePath)
        let path = Path.join(directory, MarkerName(.libreOffice, of: name).fileName)
        var table = MarkerTable(folder: folder, listings: Listings(on: Mount(of: self.path)))
        table.refresh([path])
        guard let seen = table.markers[path] else { return false }
        return seen.marker?.author != .editor
            || seen.openOutside(relativePath, in: folder, user: .current) != nil
    }
}
