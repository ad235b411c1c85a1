internal import BylineClient
internal import Crypto
internal import Foundation
internal import LocalAPI

/// A host's seats, with the digests of their links and tokens.
struct SeatRegistry: Codable, Equatable, Sendable {
    struct Secret: Codable, Equatable, Sendable {
        let digest: Data
        var expires: Timestamp
        /// For a CMS page: the digest of the board's token in the same browser.
        var parent: Data?
    }

    struct Seat: Codable, Equatable, Sendable {
        let name, member: String
        /// The name of the seat's home among the ``SeatFiles``.
        let directory: String
        var links: [Secret] = []
        var tokens: [Secret] = []
        /// The alerts that the guest has not seen.
        var alerts: [Event]?

        func listed(as state: SeatList.Seat.State, at now: Date) -> SeatList.Seat {
            SeatList.Seat(
                name: name, member: member, state: state,
                signedIn: state != .removed && tokens.contains { $0.expires.date > now },
                linkExpires: links.last { $0.expires.date > now }?.expires)
        }
    }

    var seats: [Seat] = []

    func seat(called name: String) -> Seat? {
        seats.first { $0.name.lowercased() == name.lowercased() }
    }

    /// Ends all of a seat's links and tokens.
    mutating func revoke(_ member: String) {
        change(member) {
            $0.links = []
            $0.tokens = []
        }
    }

    /// Ends a browser's token, and those of the CMS pages that it has signed in.
    mutating func signOut(_ token: String, at now: Date) {
        guard let (seat, place) = find(token, among: \.tokens, at: now) else { return }
        let digest = seats[seat].tokens.remove(at: place).digest
        seats[seat].tokens.removeAll { $0.parent == digest }
        seats[seat].links.removeAll { $0.parent == digest }
    }

    /// Stores an alert for a guest, in place of an earlier one that says the same.
    mutating func add(_ alert: Event, for member: String) {
        change(member) { seat in
            let others = (seat.alerts ?? []).filter { $0.text != alert.text }
            seat.alerts = (others + [alert]).suffix(SeatLimits.alerts)
        }
    }

    mutating func removeAlerts(about article: String, for member: String) {
        change(member) { $0.alerts?.removeAll { $0.article == article } }
    }

    /// Returns the guest whom a code would sign in, and leaves the code valid.
    func name(for code: String, at now: Date) -> String? {
        find(code, among: \.links, at: now).map { seats[$0.0].name }
    }

    /// Returns a code that signs one browser in.
    mutating func issueCode(for member: String, until end: Date, endingWith token: String? = nil)
        -> String
    {
        let code = BoardKeys.secret(bytes: SeatLimits.codeBytes)
        change(member) { Self.add(code, until: end, parent: token.map(Self.digest), to: &$0.links) }
        return code
    }

    /// Exchanges a code for a token. Returns nil if the code is unknown, used or expired.
    mutating func redeem(_ code: String, at now: Date) -> String? {
        guard let (seat, link) = find(code, among: \.links, at: now) else { return nil }
        let token = BoardKeys.secret(bytes: SeatLimits.tokenBytes)
        let parent = seats[seat].links.remove(at: link).parent
        Self.add(
            token, until: now + SeatLimits.tokenLifetime, parent: parent, to: &seats[seat].tokens)
        return token
    }

    /// Returns the seat of a token, and records the use.
    mutating func seat(of token: String, at now: Date) -> Seat? {
        guard let (seat, place) = find(token, among: \.tokens, at: now) else { return nil }
        let end = now + SeatLimits.tokenLifetime
        if seats[seat].tokens[place].expires.date + SeatLimits.tokenWriteInterval < end {
            seats[seat].tokens[place].expires = Timestamp(end)
        }
        return seats[seat]
    }

    private func find(_ secret: String, among list: (Seat) -> [Secret], at now: Date) -> (Int, Int)?
    {
        // Digests are compared in constant time.
        let digest = SHA256.hash(data: Data(secret.utf8))
        for (index, seat) in seats.enumerated() {
            let place = list(seat).firstIndex { digest == $0.digest && $0.expires.date > now }
            if let place { return (index, place) }
        }
        return nil
    }

    private mutating func change(_ member: String, _ body: (inout Seat) -> Void) {
        if let index = seats.firstIndex(where: { $0.member == member }) { body(&seats[index]) }
    }

    private static func digest(_ secret: String) -> Data {
        Data(SHA256.hash(data: Data(secret.utf8)))
    }

    private static func add(
        _ secret: String, until end: Date, parent: Data?, to list: inout [Secret]
    ) {
        list.sort { $0.expires.date < $1.expires.date }
        let new = Secret(digest: digest(secret), expires: Timestamp(end), parent: parent)
        list = list.suffix(SeatLimits.secrets - 1) + [new]
    }
}
