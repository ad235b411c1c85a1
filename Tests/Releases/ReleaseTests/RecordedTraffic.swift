import Foundation
import Newsroom
import Storage
import TestSupport
import Testing
import Wire

/// The packets and frames that a release's daemons exchanged; see `Tests/Releases/README.md`.
struct RecordedTraffic {
    /// One line of `traffic.jsonl`.
    struct Item: Decodable {
        enum Kind: String, Decodable { case packet, open, frame, close }

        /// Milliseconds since 1970.
        let at: Int64
        let kind: Kind
        /// The number of the host that sent it, or that dialled the link.
        let sender: Int
        /// The number of the other host; 0 for a packet.
        let receiver: Int
        let link: UInt64
        private let bytes: String

        /// The sealed packet, or the envelope in the frame.
        func payload() throws -> [UInt8] {
            let digits = Array(bytes.utf8)
            return try stride(from: 0, to: digits.count, by: 2).map { start in
                let pair = String(decoding: digits[start...].prefix(2), as: UTF8.self)
                return try #require(UInt8(pair, radix: 16))
            }
        }
    }

    /// What the observer's daemon printed at the end.
    struct Shown: Decodable {
        struct Member: Decodable, Hashable {
            let member: String
            let editor: String
            let role: String
        }

        struct Lock: Decodable, Hashable {
            let article: String
            /// The token and the holder's key.
            let claim: String
            let term: UInt64
            let established: Bool
        }

        let members: Set<Member>
        let locks: Set<Lock>
    }

    /// The host that ran no command, and whose home is in the recording.
    static let observer = 3

    let items: [Item]
    let shown: Shown
    /// The keys of the hosts, by number.
    let identities: [Int: Identity]
    /// The contents of the observer's home before its daemon first started.
    let boot: Boot

    init(_ release: Release, policy: String) throws {
        let directory = try release.unpack("traffic-\(policy)")
        defer { try? FileManager.default.removeItem(at: directory) }
        func file(_ name: String) throws -> Data {
            try Data(contentsOf: directory.appendingPathComponent(name))
        }
        let decoder = JSONDecoder()
        items = try file("traffic.jsonl").split(separator: UInt8(ascii: "\n")).map {
            try decoder.decode(Item.self, from: $0)
        }
        shown = try decoder.decode(Shown.self, from: file("shown.json"))
        identities = try Dictionary(
            uniqueKeysWithValues: Set(items.map(\.sender)).map {
                ($0, try Identity(seed: Array(file("host\($0).key"))))
            })
        let home = try Home.open(at: directory.appendingPathComponent("home").path)
        let repository = try home.repository()
        boot = try repository.load(member: home.identity.member, newsroom: home.newsroom)
        try repository.close()
    }

    /// The key of a host.
    func identity(of host: Int) throws -> Identity { try #require(identities[host]) }
}
