internal import Glibc

/// Questions to the person at the terminal.
enum Prompt {
    /// Asks on standard error; nil if standard input is no terminal, or has ended.
    static func ask(_ question: String) -> String? {
        guard isatty(STDIN_FILENO) == 1 else { return nil }
        Output.prompt(question + " ")
        return readLine().map { $0.split(separator: " ").joined(separator: " ") }
    }
}
