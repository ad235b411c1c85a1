internal import BylineClient
internal import FoundationEssentials
internal import Glibc
internal import Synchronization
internal import SystemAccess

/// Writes to standard output and standard error without buffering.
///
/// A failed write to standard output is an error with its own exit status. Its message includes
/// `remedy`, which says what still took effect and how to recover the lost output.
enum Output {
    private static let isUsed = Atomic(false)

    private static let kept = Mutex<Set<String>>([])

    /// The ids and paths with spaces that the command has named so far.
    static var wholeTexts: Set<String> { kept.withLock { $0 } }

    /// Keeps ids or paths on one line wherever they appear, so that they can be copied.
    static func keepWhole(_ texts: [String]) {
        kept.withLock { $0.formUnion(texts.filter { $0.contains(" ") }) }
    }

    /// Whether the command has begun to write to standard output.
    static var hasWritten: Bool { isUsed.load(ordering: .relaxed) }

    /// Writes lines of text without control characters, because they may quote other members.
    static func lines(_ lines: [String], orElse remedy: String? = nil) throws(Failure) {
        let columns = Terminal.size?.columns
        try write(
            lines.map { wrapping($0.withoutControls, at: columns) + "\n" }.joined(), orElse: remedy)
    }

    /// Wraps a sentence at its words. A line with a wide gap has a command or a code to copy, and
    /// stays whole.
    static func wrapping(_ line: String, at columns: Int?) -> String {
        let hasGap = line.contains("   ") || line.hasPrefix("  ") && line.contains(":  ")
        guard let columns, line.cells > columns, !hasGap else { return line }
        let indent = line.prefix { $0 == " " }
        return line.wrapped(toCells: columns - indent.count).map { indent + $0 }.joined(
            separator: "\n")
    }

    /// Writes a JSON value: pretty-printed on a terminal, and otherwise on one line.
    static func json(_ value: some Encodable, orElse remedy: String? = nil) throws {
        try write(text(of: value, isPretty: Terminal.isOutput) + "\n", orElse: remedy)
    }

    /// Returns a value as JSON on one line.
    static func compact(_ value: some Encodable) throws -> String { try text(of: value) }

    /// Returns JSON with control characters escaped, because it may contain other members' text.
    private static func text(of value: some Encodable, isPretty: Bool = false) throws -> String {
        String(decoding: try APICoding.encode(value, isPretty: isPretty), as: UTF8.self)
            .escapingControls
    }

    /// Writes a message to standard error without control characters, because it may quote other
    /// members.
    ///
    /// - Returns: whether the write succeeded.
    @discardableResult
    static func error(_ message: String) -> Bool {
        prompt(wrapping(message.withoutControls, at: Terminal.errorColumns) + "\n")
    }

    /// Writes a prompt to standard error.
    @discardableResult
    static func prompt(_ question: String) -> Bool {
        (try? StandardStream.error.write(question)) != nil
    }

    /// Writes one line of a stream.
    ///
    /// - Returns: false if the reader has closed standard output.
    static func writeStreamLine(_ line: String) throws(Failure) -> Bool {
        do {
            try write(line + "\n")
        } catch {
            // Only a closed reader produces a failure without a message.
            guard error.message == nil else { throw error }
            return false
        }
        return true
    }

    static func write(_ text: String, orElse remedy: String? = nil) throws(Failure) {
        isUsed.store(true, ordering: .relaxed)
        do {
            try StandardStream.output.write(text)
        } catch {
            // A user who quits a pager does not need an error message.
            let isEnough = error.isReaderGone && remedy == nil
            let message = "\(error); \(remedy ?? "make it writable and try again")"
            throw Failure(.output, isEnough ? nil : message)
        }
    }
}

enum Terminal {
    /// Whether standard output is a terminal.
    static let isOutput = isatty(STDOUT_FILENO) == 1

    /// Whether the locale uses UTF-8.
    static let isUnicode = usesUTF8(
        ["LC_ALL", "LC_CTYPE", "LANG"].compactMap(variable)
            .first { !$0.isEmpty } ?? "C")

    /// A locale that names no encoding, such as `en_IN`, is taken to use UTF-8.
    static func usesUTF8(_ locale: String) -> Bool {
        let parts = locale.lowercased().prefix { $0 != "@" }.split(separator: ".")
        return parts.count > 1
            ? ["utf-8", "utf8"].contains(parts[1]) : !["C", "POSIX"].contains(locale)
    }

    /// Whether standard error is a terminal.
    static let isError = isatty(STDERR_FILENO) == 1

    /// The current size of the terminal; nil if standard output is not a terminal.
    static var size: (lines: Int, columns: Int)? { isOutput ? size(of: STDOUT_FILENO) : nil }

    static var errorColumns: Int? { size(of: STDERR_FILENO)?.columns }

    private static func size(of descriptor: Int32) -> (lines: Int, columns: Int)? {
        var size = winsize()
        guard ioctl(descriptor, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else {
            return nil
        }
        return (size.ws_row > 0 ? Int(size.ws_row) : 24, Int(size.ws_col))
    }

    /// Whether standard output is a terminal on which colours are not disabled (no-color.org).
    static let hasColours =
        isOutput && (variable("NO_COLOR") ?? "").isEmpty && variable("TERM") != "dumb"

    /// Reads one variable. `ProcessInfo` would copy the whole environment for each.
    private static func variable(_ name: String) -> String? {
        getenv(name).map { String(cString: $0) }
    }
}
