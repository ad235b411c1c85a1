import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

/// The completions that the package installs, in the real shells.
@Suite(.long, .timeLimit(.minutes(3))) struct CompletionCommandTests {
    /// Scripts that print each shell's completions for `byline WORDS`, one per line. bash prints
    /// the text that it would insert, and the others add descriptions.
    private static let drivers = [
        "bash": #"""
        source "$1"
        COMP_WORDS=(byline $2 '') COMP_LINE="byline $2 "
        COMP_CWORD=$((${#COMP_WORDS[@]} - 1)) COMP_POINT=${#COMP_LINE}
        _byline byline '' "${COMP_WORDS[COMP_CWORD - 1]}"
        printf '%s\n' "${COMPREPLY[@]}"
        """#,
        // fish and zsh complete only on a terminal, so they run on one.
        "fish": #"""
        printf 'source %s\ncomplete --do-complete "byline %s "\nexit\n' "$1" "$2" |
            script --quiet --command 'fish --no-config --interactive' /dev/null
        """#,
        "zsh": #"""
        zmodload zsh/zpty
        zpty shell "zsh -fi"
        zpty -w shell "PS1= PS2= COLUMNS=200; autoload -Uz compinit; compinit -u -D"
        zpty -w shell "source $1; bindkey '^G' list-choices; print READY"
        while zpty -r shell line; do [[ $line == READY* ]] && break; done
        zpty -w -n shell "byline $2 "$'\C-g'
        while zpty -r -t shell line || sleep 0.1; do
            print -r -- "$line"
            ((++tries > 30)) && break
        done
        """#,
    ]

    private static let accented = "x'\u{301}$(touch pwned)'\u{301}"

    /// The shells that are installed.
    static let shells = ["bash", "fish", "zsh"].filter { shell in
        (try? Command.run("sh", "-c", "command -v \(shell)")) != nil
    }

    /// Retries until the completions contain `word`, because the request can time out on a busy
    /// machine.
    private func offered(
        by shell: String, after words: String, until word: String, _ ada: TestDaemon
    ) async throws -> String {
        var text = ""
        try await eventually("\(shell) offers \(word) after \(words)", within: .seconds(30)) {
            text = try await offered(by: shell, after: words, ada)
            return text.contains(word)
        }
        return text
    }

    private func offered(
        by shell: String, after words: String, _ ada: TestDaemon
    ) async throws -> String {
        let script = URL(fileURLWithPath: ada.home.state).appendingPathComponent(shell)
        let generated = try await ada.command("--generate-completion-script", shell)
        try Data(generated.output.utf8).write(to: script)
        let driver = try #require(Self.drivers[shell])
        let driving = shell == "zsh" ? "zsh" : "bash"
        return try await run([driving, "-c", driver, shell, script.path, words], ada)
    }

    private func run(_ command: [String], _ ada: TestDaemon) async throws -> String {
        let programs = Command.executable().deletingLastPathComponent().path
        let environment = ProcessInfo.processInfo.environment.merging([
            "BYLINE_HOME": ada.home.state, "PATH": "\(programs):/usr/bin:/bin", "TERM": "xterm",
            "LC_ALL": "C.UTF-8",
        ]) { $1 }
        return try await Command(
            command, in: URL(fileURLWithPath: ada.home.state), environment: environment
        ).result().output
    }

    @Test(.timed, arguments: shells)
    func `a shell offers only the arguments that apply to the command`(shell: String) async throws {
        let (ada, _) = try await TestOffice.pair()
        try await ada.claim("budget")
        let mine = try await offered(by: shell, after: "release", until: "budget", ada)
        #expect(!mine.contains("mayor"), "\(mine)")
        let others = try await offered(by: shell, after: "take", until: "mayor", ada)
        #expect(!others.contains("budget"), "\(others)")
        #expect(shell == "bash" || others.contains("Grace on host-2"))
        let people = try await offered(by: shell, after: "give budget", until: "Grace", ada)
        #expect(!people.contains("Ada"), "\(people)")
    }

    @Test(.timed, arguments: shells)
    func `a shell does not execute an article's name`(shell: String) async throws {
        let (ada, grace) = try await TestOffice.pair()
        let names = [
            "$(touch pwned)", "`touch pwned`", "it's; touch pwned", "a:b c", Self.accented,
        ]
        for name in names { try await grace.claim(name) }
        let text = try await offered(by: shell, after: "take", until: "a:b c", ada)
        #expect(text.contains("$(touch pwned)"), "\(text)")
        #expect(!FileManager.default.fileExists(atPath: ada.home.state + "/pwned"))
    }

    @Test(.timed)
    func `Tab in Bash inserts exactly the article's id`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        let ids = ["Budget $5m", "desk", "a `touch pwned` b", "k=v:w@z!", Self.accented]
        for id in ids { try await grace.claim(id) }
        let keys = ids.map { "byline why \($0.prefix(1))\t\u{1}printf '<%s>' \n" }.joined()
        let driver = """
            mkdir -p desk; byline --generate-completion-script bash > script
            printf 'source ./script\\n%sexit\\n' "$1" | script -q -c 'bash --norc' /dev/null
            """
        try await eventually("Bash inserts each id", within: .seconds(30)) {
            let output = try await run(["bash", "-c", driver, "bash", keys], ada)
            return ids.allSatisfy { output.contains("<why><\($0)>") }
        }
        #expect(!FileManager.default.fileExists(atPath: ada.home.state + "/pwned"))
    }

    @Test func `without a daemon, completion prints nothing`() async throws {
        let said = try await Command.run(
            ["---completion", "release", "--", "positional@0", "2", "0", "byline", "release", ""],
            home: TestServer.freshHome())
        #expect(said.output.split(separator: "\n").isEmpty && said.errors.isEmpty)
    }
}
