internal import ArgumentParser
internal import BylineClient
internal import EditorActions

/// The arguments that name a file, and the text to compare it with.
struct TextArguments: ParsableArguments {
    @OptionGroup var file: FileArgument

    @Argument(
        help: ArgumentHelp(
            "A kept version's id, or another file. "
                + "Default: the next conflicting version, or else the last one that differs."),
        completion: .file())
    var other: String?

    func pair(in home: HomeLocation) async throws -> TextPair {
        try await TextPair(file.file, other: other, in: home)
    }
}
