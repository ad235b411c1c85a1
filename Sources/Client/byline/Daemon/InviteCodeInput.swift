internal import Glibc
internal import Vocabulary

/// Reads an invite code, and returns it in its standard spelling.
enum InviteCodeInput {
    /// Finds the code in a text, which may be a whole message.
    static func find(in typed: String) throws(Failure) -> String {
        do throws(CodeError) {
            return CodeText.encode(try CodeText.find(in: typed, as: .join), as: .join)
        } catch {
            throw Failure(.usage, "\(error)")
        }
    }

    /// Prompts until the user enters a valid code.
    static func prompt() throws(Failure) -> String {
        var previous = ""
        while true {
            guard let typed = PastedText.prompt("Invite code: ") else {
                throw Failure(.usage, "no code was given")
            }
            defer { previous = typed }
            // The two halves of a wrapped code may be pasted one after the other.
            if let code = try? find(in: previous + typed) { return code }
            do throws(Failure) {
                return try find(in: typed)
            } catch {
                Output.error("byline: \(error.message ?? "")")
            }
        }
    }

    /// Prompts on a terminal, and otherwise reads all of standard input.
    static func read() throws(Failure) -> String {
        guard isatty(STDIN_FILENO) != 1 else { return try prompt() }
        let text = try PastedText.readAll()
        guard !text.allSatisfy(\.isWhitespace) else {
            throw Failure(
                .usage, "no code was given; pass the output of `byline invite` on standard input")
        }
        return try find(in: text)
    }
}
