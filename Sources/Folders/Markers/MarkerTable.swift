/// A marker as it was last read.
struct SeenMarker {
    let name: MarkerName
    let stamp: FileStamp
    let bytes: [UInt8]
    /// Nil if it is truncated or garbage.
    let marker: Marker?
    /// The document's path in the folder; nil if there is none, or it lies outside.
    let document: String?
    /// Whether the document is a symbolic link that leads out of the folder.
    let leavesFolder: Bool
    let seen = ContinuousClock.now

    var isNew: Bool { seen.duration(to: .now) < FolderLimits.newMarker }
}

/// The markers in a folder, by their paths in it.
struct MarkerTable {
    let folder: Folder
    private(set) var markers: [String: SeenMarker] = [:]

    init(folder: Folder) { self.folder = folder }

    /// Reads these markers again if they have changed.
    mutating func refresh(_ paths: some Sequence<String>) {
        for path in paths {
            let stamp = FileStamp(folder.absolute(path))
            guard stamp != markers[path]?.stamp else { continue }
            markers[path] = stamp.flatMap { read(path, $0) }
        }
    }

    private func read(_ path: String, _ stamp: FileStamp) -> SeenMarker? {
        let (directory, fileName) = Path.split(path)
        guard !stamp.isDirectory, let name = MarkerName(fileName) else { return nil }
        let bytes = Marker.bytes(at: folder.absolute(path))
        var document = name.document(among: Files.names(in: folder.absolute(directory)))
            .flatMap { FolderFile.isDocument(named: $0) ? Path.join(directory, $0) : nil }
        var leavesFolder = false
        if let link = document.map(folder.absolute), FileStamp(link)?.isLink == true {
            document = Path.relative(Path.resolved(link), to: folder.root)
            leavesFolder = document == nil
        }
        return SeenMarker(
            name: name, stamp: stamp, bytes: bytes ?? [],
            // Another user's swap file is as private as her document.
            marker: bytes.map { Marker(name.kind, bytes: $0) }
                ?? (name.kind == .swap ? Marker(program: .vim) : nil),
            document: document, leavesFolder: leavesFolder)
    }
}
