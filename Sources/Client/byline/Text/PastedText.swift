internal import FoundationEssentials
internal import Glibc
internal import SystemPackage

/// Reads text that contains a code from standard input.
enum PastedText {
    /// Reads to the end of the input, which may be a whole saved email.
    static func readAll() throws(Failure) -> String {
        String(decoding: try Data.standardInput(with: "the message with the code"), as: UTF8.self)
    }

    /// Prompts on a terminal. Reads one line and everything that was pasted with it, so that no
    /// pasted line reaches the shell afterwards.
    ///
    /// - Returns: nil at the end of the input.
    static func prompt(_ question: String, isHidden: Bool = false) -> String? {
        var original = termios()
        tcgetattr(STDIN_FILENO, &original)
        defer { tcsetattr(STDIN_FILENO, TCSANOW, &original) }
        var modes = original
        // As getpass(3) does: a signal would leave the terminal without echo.
        if isHidden { modes.c_lflag &= ~tcflag_t(ECHO | ISIG) }
        tcsetattr(STDIN_FILENO, TCSANOW, &modes)
        Output.prompt(question)
        var bytes = readChunk()
        guard !bytes.isEmpty else { return nil }
        // Without line buffering, a last line without a line break can be read too. `VMIN` 0 and
        // `VTIME` 2 end the reading after a pause of 0.2 s.
        modes.c_lflag &= ~tcflag_t(ICANON)
        modes.c_cc.6 = 0
        modes.c_cc.5 = 2
        tcsetattr(STDIN_FILENO, TCSANOW, &modes)
        while bytes.count < CommandLimits.inputBytes, case let chunk = readChunk(), !chunk.isEmpty {
            bytes += chunk
        }
        if isHidden || bytes.last != UInt8(ascii: "\n") { Output.prompt("\n") }
        return String(decoding: bytes, as: UTF8.self)
    }

    private static func readChunk() -> [UInt8] {
        var chunk = [UInt8](repeating: 0, count: 4_096)
        let count = try? chunk.withUnsafeMutableBytes {
            try FileDescriptor.standardInput.read(into: $0)
        }
        return Array(chunk.prefix(count ?? 0))
    }
}
