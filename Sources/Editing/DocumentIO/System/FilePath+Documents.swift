package import Documents
internal import FolderIdentity
package import SystemAccess
internal import SystemPackage

extension FilePath {
    /// Hands a document's bytes to `body` in pieces. Every reading of a document or a marker
    /// passes here, because on SMB an open file makes a save delete the document.
    ///
    /// - Parameter isIdle: this machine holds the document's lock, and its program has ended or is
    ///   waiting for Byline.
    package func streamDocument(
        isIdle: Bool = false, limit: Int = .max,
        _ body: (UnsafeRawBufferPointer) -> Void
    ) throws(FileError) {
        let mount = Mount(of: self)
        guard mount.isSafeToRead || isIdle && mount.access == .whenIdle else {
            throw FileError(
                "\(self) is on a network share where reading it could make a save fail; copy it "
                    + "yourself"
            )
        }
        let read = OwnRead.begin(self)
        defer { read?.end() }
        try stream(limit: limit, body)
    }
}

extension Mount {
    /// When documents may be read. Of the unsafe kinds, only cifs allows an idle read, because only
    /// there can Byline make sure that the server closes the file promptly.
    package var access: Document.Access {
        isSafeToRead ? .always : kind == .cifs ? .whenIdle : .never
    }
}
