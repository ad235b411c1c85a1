/// The code that runs in a browser: the board, and the Redux module for other pages.
public enum WebFiles {
    /// The text of each file that the daemon serves, by its name.
    public static var all: [String: String] {
        var files = [
            "byline-redux.js": JoinedModule.redux.text,
            "byline-socket.js": JoinedModule.socket.text,
        ]
        for (path, text) in EmbeddedFiles.texts where path.hasPrefix("board/") {
            files[String(path.dropFirst("board/".count))] = text
        }
        return files
    }
}
