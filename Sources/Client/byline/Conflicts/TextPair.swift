internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import Documents

/// The arguments that name a file, and the text to compare it with.
struct TextPair: ParsableArguments {
    struct Sides {
        let file: TextFile
        let other: TextFile
        var article: String?
        /// The conflict that the other text belongs to.
        var conflict: (dispute: Dispute, rival: ConflictText)?
    }

    @OptionGroup var file: FileArgument

    @Argument(
        help: ArgumentHelp(
            "A kept version's id, or another file.",
            discussion:
                "Default: the next text of the conflict, or else the last version that differs."),
        completion: .file())
    var other: String?

    func sides(in home: HomeLocation) async throws -> Sides {
        let named = other.flatMap { FileStamp($0) == nil ? nil : TextFile(path: $0, label: $0) }
        if let dispute = try? await Dispute.named(file.file, in: home),
            let rival = try other.map(dispute.rival(matching:)) ?? dispute.rival(nil)
        {
            let (file, other) = try dispute.sides(with: rival)
            return Sides(
                file: file, other: other, article: dispute.article, conflict: (dispute, rival))
        }
        if let named, FileStamp(file.file) != nil {
            return Sides(file: TextFile(path: file.file, label: file.file), other: named)
        }
        let (article, folder, given) = try file.resolved(in: home)
        guard folder?.isAvailable == true, let path = given ?? folder?.path(ofArticle: article)
        else { throw Self.unavailable(article) }
        return Sides(
            file: TextFile(path: path, label: Path.split(path).name),
            other: try named ?? version(of: article, at: path, in: home), article: article)
    }

    private func version(of article: String, at path: String, in home: HomeLocation) throws
        -> TextFile
    {
        let versions = VersionStore(in: home.state).versions(of: article)
        let current = VersionStore.content(of: path, isIdle: false)?.revision
        guard
            let version = try other.map({ try versions.version($0, of: article) })
                ?? versions.last(where: { $0.revision != current })
        else {
            throw Failure(
                .other,
                "\(article) has no conflict and no other kept version; name a file to compare it "
                    + "with")
        }
        return TextFile(path: version.path, label: "the version of \(version.at.minute(now: .now))")
    }

    static func unavailable(_ article: String) -> Failure {
        Failure(
            .other,
            "the folder of \(article) is unavailable; `byline restore` can still write its versions"
        )
    }
}
