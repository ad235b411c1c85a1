/// The state of the file after the last change that ``Document`` has processed.
struct KnownFile: Sendable {
    /// The file's metadata and markers at the last scan; nil while the folder is unavailable.
    var signs: FileSigns?
    /// The file's metadata; nil if the file did not exist.
    var stamp: FileStamp?
    /// The result of the last read; nil if the file is missing, unreadable, or must not be opened.
    var content: FileContent?
    /// When a change of the file was last detected.
    var written: Duration?
}

extension Document {
    /// The revision of the file as it was last read.
    package var revision: String? { file.content?.revision }

    package var hasFolder: Bool { file.signs != nil }

    mutating func see(_ signs: FileSigns?) { file.signs = signs }

    mutating func readIfChanged() -> Progress {
        guard let signs = file.signs, signs.stamp != file.stamp else { return .done }
        file.stamp = signs.stamp
        file.content = nil
        file.written = now.monotonic
        guard signs.stamp != nil, isSafeToRead else { return .done }
        return ask(.content, .read(isIdle: false))
    }
}
