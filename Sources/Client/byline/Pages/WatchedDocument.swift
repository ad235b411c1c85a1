internal import BylineClient
internal import DocumentIO
internal import Documents

/// A file that the board may reach: a document inside a watched folder, after links are resolved.
struct WatchedDocument {
    /// The board may not reach a file.
    struct Forbidden: Error { let message: String }

    /// The kinds of file that a desktop opens in a program, and does not run.
    private static let openedKinds = Set(
        """
        odt ott fodt ods ots fods odp otp fodp odg doc docx dotx rtf xls xlsx ppt pptx csv tsv \
        txt text md markdown rst adoc asciidoc org tex sla icml idml pdf epub \
        png jpg jpeg gif tif tiff webp
        """.split(separator: " ").map(String.init))

    let path: String
    private let article: String
    private let folder: Folder
    private let home: HomeLocation

    init(_ article: String, in home: HomeLocation) async throws {
        let outside = Forbidden(message: "\(article) is no document in one of your folders")
        let folders = try await home.watchedFolders()
        guard let folder = folders.first(where: { $0.remainder(of: article) != nil }) else {
            throw outside
        }
        guard folder.isAvailable else { throw TextPair.unavailable(article) }
        guard var path = folder.path(ofArticle: article) else { throw outside }
        // An id has one encoding of its accents, and may be shortened.
        if Files.isMissing(path),
            let file = folder.documents.first(where: { $0.article == article })
        {
            path = Path.resolved(file.path)
        }
        (self.path, self.article, self.folder, self.home) = (path, article, folder, home)
        guard contains(path), !path.contains("\0") else { throw outside }
    }

    /// Refuses a conflict that would lead to a file elsewhere.
    func checkConflictFiles() async throws {
        guard let dispute = try await Dispute.named(path, in: home) else { return }
        let paths = [dispute.path] + dispute.rivalry.rivals.map(dispute.entry.conflictFile)
        guard paths.compactMap(\.self).allSatisfy(contains) else {
            throw Forbidden(message: "a text of \(article) is outside its folder")
        }
    }

    /// Refuses to read a file whose holder's save could fail because of that.
    func checkReading() async throws {
        guard !Mount(of: path).isSafeToRead,
            try await DaemonClient(socketPath: home.socket).lock(of: article) != nil
        else { return }
        throw Failure(
            .other, "on this share, \(article) cannot be read while it is in use; try again later")
    }

    /// Starts the desktop's program for it.
    func open() async throws {
        guard !Files.isMissing(path) else {
            throw Failure(.other, "\(article) has no file on this machine")
        }
        // Some desktops choose the program by a file's content.
        guard Self.openedKinds.contains(Path.split(path).name.fileExtension),
            !Self.isProgram(try Files.read(path, limit: FolderLimits.markerBytes))
        else {
            throw Forbidden(
                message: "Byline does not open this kind of file; open it in your file manager")
        }
        do {
            try await Desktop.open(path, with: "a program for it")
        } catch {
            throw Failure(.other, "\(article) cannot be opened: \(error)")
        }
    }

    private func contains(_ path: String) -> Bool {
        let resolved = Path.resolved(path)
        guard let relative = Path.relative(resolved, to: folder.root) else { return false }
        // What is still a link has no target.
        return FolderFile(folder: folder, relativePath: relative).isDocument
            && Listings(on: Mount(of: resolved)).stamp(of: resolved)?.isFile != false
    }

    private static func isProgram(_ start: [UInt8]) -> Bool {
        ["#!", "\u{7F}ELF", "MZ\u{90}"].contains {
            start.starts(with: $0.unicodeScalars.map { UInt8($0.value) })
        }
            || start.split(separator: UInt8(ascii: "\n")).contains {
                $0.starts(with: "[Desktop Entry]".utf8)
            }
    }
}
