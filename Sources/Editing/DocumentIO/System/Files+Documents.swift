package import Documents

extension Files {
    /// Hands a document's bytes to `body` in pieces. Every reading of a document or a marker
    /// passes here, because on SMB an open file makes a save delete the document.
    ///
    /// - Parameter isIdle: this machine holds the document's lock, and its program has ended or is
    ///   waiting for Byline.
    package static func stream(
        document path: String, isIdle: Bool = false, limit: Int = .max,
        _ body: (UnsafeRawBufferPointer) -> Void
    ) throws(FolderError) {
        let mount = Mount(of: path)
        guard mount.isSafeToRead || isIdle && mount.access == .whenIdle else {
            throw FolderError(
                "\(path) is on a share where reading it could make a save fail; copy it yourself")
        }
        let read = OwnRead.begin(path)
        defer { read?.end() }
        try stream(path, limit: limit, body)
    }
}

extension Mount {
    /// When documents may be read. Of the unsafe kinds, only cifs allows an idle read, because only
    /// there can Byline make sure that the server closes the file promptly.
    package var access: Document.Access {
        isSafeToRead ? .always : kind == .cifs ? .whenIdle : .never
    }
}
