internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import Documents
internal import Glibc

/// The arguments that name a file, and the text to compare it with.
struct TextPair: ParsableArguments {
    typealias Side = (path: String, label: String)

    @OptionGroup var file: FileArgument

    @Argument(
        help: ArgumentHelp(
            "A kept version's id, or another file.",
            discussion:
                "Default: the other text of the conflict, or else the last version that differs."),
        completion: .file())
    var other: String?

    func sides(in home: HomeLocation) async throws -> (file: Side, other: Side) {
        let named = other.flatMap { FileStamp($0) == nil ? nil : (path: $0, label: $0) }
        if let named, FileStamp(file.file) != nil { return ((file.file, file.file), named) }
        let (article, folder, given) = try file.resolved(in: home)
        guard folder?.isAvailable == true, let path = given ?? folder?.path(ofArticle: article)
        else {
            throw Failure(
                .other,
                "the folder of \(article) is unavailable; `byline restore` can still "
                    + "write its versions"
            )
        }
        let (name, versions) = (
            Path.split(path).name, VersionStore(in: home.state).versions(of: article)
        )
        if let other {
            return ((path, name), try named ?? side(versions.version(other, of: article)))
        }
        if let texts = try await ConflictListing.all(in: home, of: article).first?.texts {
            let others = texts.filter { $0.place != .file }
            // Her own text has usually led to the file.
            let rival =
                others.last { $0.place == .conflictFile } ?? others.last {
                    $0.author != OpenConflict.Text.you
                } ?? others.last
            guard let rival, let found = rival.path else {
                throw Failure(
                    .other,
                    "\(rival?.label ?? "the other text") of \(article) is not on this "
                        + "machine; wait until "
                        + "it has been synced, or ask its author for a copy")
            }
            return ((path, texts.first { $0.place == .file }?.label ?? name), (found, rival.label))
        }
        let current = VersionStore.content(of: path, isIdle: false)?.revision
        guard let version = versions.last(where: { $0.revision != current }) else {
            throw Failure(
                .other,
                "\(article) has no conflict and no other kept version; name a file to "
                    + "compare it with"
            )
        }
        return ((path, name), side(version))
    }

    private func side(_ version: VersionStore.Version) -> Side {
        (version.path, "the version of \(version.at.minute(now: .now))")
    }

    /// Runs one of the programs of the module Comparison on two texts.
    static func run(_ source: String, options: [String] = [], _ sides: Side...) async throws {
        // LibreOffice's Python bindings belong to the system's Python.
        let python = "/usr/bin/python3"
        guard access(python, X_OK) == 0 else {
            throw Failure(.other, "comparing texts needs \(python); install the package python3")
        }
        let arguments = options + ["--"] + sides.flatMap { [$0.path, $0.label.withoutControls] }
        throw ExitCode(
            await ChildProcess.run(
                [python, "-I", "-c", source] + arguments, with: InheritedDescriptors()))
    }
}
