import Foundation
import TestSupport

/// The minimal CMS of Fencing.md: a directory that records each article's highest token and its
/// claim, and rejects lower tokens.
struct FileStore {
    private let directory: URL

    /// `save ARTICLE TOKEN CLAIM TEXT`. Claims on two sides of a partition may have the same token.
    private static let save = """
        set -euo pipefail
        cd "$STORE"
        exec 9>> "$1.lock"; flock 9
        read -r seen claim < "$1.token" || { seen=0 claim=; }
        if (( $2 < seen )) || { (( $2 == seen )) && [[ $3 != "$claim" ]]; }; then
            echo "token $2 of claim $3 is stale: claim $claim has saved with $seen" >&2; exit 1
        fi
        echo "$2 $3" > "$1.token.new"; sync "$1.token.new"; mv "$1.token.new" "$1.token"
        echo "$4" > "$1.new"; sync "$1.new"; mv "$1.new" "$1"
        """

    /// Creates an empty store, which all hosts can reach regardless of the network.
    init(in lab: Lab) throws {
        directory = lab[1].directory.deletingLastPathComponent().appendingPathComponent("store")
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
    }

    /// Saves from a host without running `byline check`.
    func save(_ article: String, _ lock: Lock, _ text: String, from host: Host) throws -> Outcome {
        try run("", article, lock, text, host)
    }

    /// Saves from a host if `byline check` accepts the token.
    func checkAndSave(
        _ article: String, _ lock: Lock, _ text: String, from host: Host
    ) throws -> Outcome {
        let check = "byline check \"$1\" --token \"$2\" --claim \"$3\" >&2\n"
        return try run(check, article, lock, text, host)
    }

    private func run(
        _ check: String, _ article: String, _ lock: Lock, _ text: String, _ host: Host
    ) throws -> Outcome {
        try host.run(
            "env", "STORE=\(directory.path)", "bash", "-c", "set -e\n" + check + Self.save, "save",
            article, "\(lock.token)", lock.claim, text)
    }

    /// Returns the last saved text.
    func text(_ article: String) throws -> String {
        try Command.text(of: directory.appendingPathComponent(article))
            .trimmingCharacters(in: .whitespacesAndNewlines)
    }
}
