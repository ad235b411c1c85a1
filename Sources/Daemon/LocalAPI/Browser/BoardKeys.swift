internal import BylineClient
internal import Crypto
internal import Foundation
internal import Synchronization

/// The SHA-256 digests of link codes and of the tokens that they were redeemed for. Codes are lost
/// when the daemon exits. Tokens persist in a ``BoardFile``, so that open pages keep working.
///
/// Guesses are not rate-limited. A code has 128 random bits and few are valid at once, so a billion
/// guesses a second would take longer than the age of the universe.
package final class BoardKeys: Sendable {
    private struct Code {
        let digest: SHA256.Digest
        let end: ContinuousClock.Instant
    }

    private struct State {
        /// The valid codes, oldest first.
        var codes: [Code] = []
        var kept: BoardFile.Content
        var lastRedemption: ContinuousClock.Instant?
    }

    private let state: Mutex<State>
    private let file: BoardFile?
    private let now: @Sendable () -> ContinuousClock.Instant
    private let date: @Sendable () -> Date

    /// Loads the tokens from `file`, and starts with no codes.
    ///
    /// - Parameters:
    ///   - now: the clock for code expiry. It advances while the machine sleeps.
    ///   - date: the clock for token expiry. It also advances while the daemon is not running.
    init(
        file: BoardFile? = nil,
        now: @escaping @Sendable () -> ContinuousClock.Instant = { .now },
        date: @escaping @Sendable () -> Date = { Date() }
    ) {
        self.file = file
        self.now = now
        self.date = date
        state = Mutex(State(kept: file?.read() ?? BoardFile.Content()))
    }

    /// The port at which pages with a valid token expect the daemon; nil if no token is valid.
    var port: UInt16? {
        let oldest = date() - Limits.boardTokenLifetime
        return state.withLock { state in
            state.kept.tokens.contains { $0.used > oldest } ? state.kept.port : nil
        }
    }

    /// Whether a link has not been opened yet, or its page may still be loading.
    var awaitsPage: Bool {
        let now = now()
        return state.withLock { state in
            state.codes.contains { $0.end > now }
                || state.lastRedemption.map { now - $0 < Limits.pageLoad } == true
        }
    }

    /// A move to the usual port revokes the tokens, because open pages would go on sending them to
    /// the old port, where any program may now listen.
    func record(port: UInt16) {
        change { content in
            if port == Board.usualPort, content.port ?? port != port { content.tokens = [] }
            content.port = port
        }
    }

    /// The origins that the editor has allowed on the board.
    var addedOrigins: [String] { state.withLock { $0.kept.origins ?? [] } }

    /// Takes effect only once it is on disk, so that no restart brings a removed origin back.
    func setOrigin(_ origin: String, isAllowed: Bool) throws {
        try state.withLock { state in
            var content = state.kept
            content.origins = (content.origins ?? []).filter { $0 != origin }
            if isAllowed { content.origins?.append(origin) }
            try file?.write(content)
            state.kept = content
        }
    }

    /// Returns a single-use code that is valid for ``Limits/boardCodeLifetime``. At the limit on
    /// codes, it evicts the oldest.
    func code() -> String {
        let code = Self.secret(bytes: Limits.boardCodeBytes)
        let end = now() + Limits.boardCodeLifetime
        state.withLock { state in
            state.codes.append(Code(digest: Self.digest(code), end: end))
            state.codes = state.codes.suffix(Limits.boardCodes)
        }
        return code
    }

    /// Exchanges a code for a token and invalidates the code. Returns nil if the code is invalid.
    /// At the limit on tokens, it evicts the least recently used.
    func redeem(_ code: String) -> String? {
        let digest = Self.digest(code)
        let token = Self.secret(bytes: Limits.boardTokenBytes)
        let now = now()
        let isGood = state.withLock { state in
            state.codes.removeAll { $0.end <= now }
            // Digests are compared in constant time.
            guard let place = state.codes.firstIndex(where: { $0.digest == digest }) else {
                return false
            }
            state.codes.remove(at: place)
            state.lastRedemption = now
            return true
        }
        guard isGood else { return nil }
        let kept = BoardFile.Token(digest: Data(Self.digest(token)), used: date())
        change { content in
            content.tokens.append(kept)
            content.tokens = content.tokens.suffix(Limits.boardTokens)
        }
        return token
    }

    /// Returns whether `token` is valid, and records the use.
    func admits(_ token: some StringProtocol) -> Bool {
        let digest = Self.digest(token)
        let date = date()
        return state.withLock { state in
            state.kept.tokens.removeAll { $0.used <= date - Limits.boardTokenLifetime }
            guard let place = state.kept.tokens.firstIndex(where: { digest == $0.digest }) else {
                return false
            }
            let token = state.kept.tokens.remove(at: place)
            let isNoted = date.timeIntervalSince(token.used) < Limits.boardTokenWriteInterval
            state.kept.tokens.append(
                isNoted ? token : BoardFile.Token(digest: token.digest, used: date))
            if !isNoted { try? file?.write(state.kept) }
            return true
        }
    }

    /// If the write fails, a page only needs a new link after a restart.
    private func change(_ body: (inout BoardFile.Content) -> Void) {
        state.withLock { state in
            body(&state.kept)
            try? file?.write(state.kept)
        }
    }

    /// Returns `count` bytes from the system's cryptographic random generator, in hexadecimal.
    package static func secret(bytes count: Int) -> String {
        (0..<count).map { _ in String(format: "%02x", UInt8.random(in: .min ... .max)) }.joined()
    }

    private static func digest(_ secret: some StringProtocol) -> SHA256.Digest {
        SHA256.hash(data: Array(secret.utf8))
    }
}
