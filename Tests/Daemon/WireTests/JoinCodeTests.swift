import Newsroom
import Replication
import TestSupport
import Testing

@testable import Wire

@Suite("Join codes")
struct JoinCodeTests {
    let house: House
    let text: String

    init() throws {
        house = try House()
        text = house.joinCode().text
    }

    @Test("A code has 56 letters and digits in groups of 7, and fits into 64 with its hyphens")
    func length() {
        #expect(text.utf8.count == 63)
        #expect(text.split(separator: "-").map(\.count) == Array(repeating: 7, count: 8))
        #expect(Set(text).isSubset(of: "0123456789ABCDEFGHJKMNPQRSTVWXYZ-"))
    }

    @Test("A code is parsed regardless of case, separators and look-alike characters")
    func roundTrip() throws {
        let plain = text.filter { $0 != "-" }
        let spellings = [
            text, text.lowercased(), plain, "  \(text)\r\n", text.replacing("-", with: " – "),
            plain.map { "\($0)" }.joined(separator: " "),
            text.replacing("0", with: "O").replacing("1", with: "l").replacing("V", with: "u"),
        ]
        for spelling in spellings {
            let read = try JoinCode(parsing: spelling)
            #expect(read.newsroom == house.newsroom)
            #expect(read.text == text)
        }
    }

    @Test("One wrong character or two swapped neighbours are detected and located by group")
    func slips() {
        let letters = Array(text)
        for index in letters.indices where letters[index] != "-" {
            var slips: [[Character]] = ["2", "X", "É"].filter { $0 != letters[index] }.map {
                var changed = letters
                changed[index] = $0
                return changed
            }
            if index + 1 < letters.count, letters[index + 1] != "-",
                letters[index] != letters[index + 1]
            {
                var swapped = letters
                swapped.swapAt(index, index + 1)
                slips.append(swapped)
            }
            for slip in slips {
                let place = index / 8
                let group = String(slip).split(separator: "-")[place]
                #expect(throws: CodeError.typo(in: ["\(group) (group \(place + 1))"])) {
                    try JoinCode(parsing: String(slip))
                }
            }
        }
    }

    @Test("A missing or extra character is reported, with its group if that is known", .long)
    func lengths() {
        let short = String(text.dropFirst())
        #expect(throws: CodeError.length(55, of: 56, oddGroup: String(short.prefix(6)))) {
            try JoinCode(parsing: short)
        }
        for text in ["", "join", String(repeating: "A", count: 9_000)] {
            #expect(throws: CodeError.length(text.count, of: 56, oddGroup: nil)) {
                try JoinCode(parsing: text)
            }
        }
    }

    @Test("Random letters are almost never a valid code", .long)
    func chance() {
        var random = SplitMix64(seed: 3)
        for _ in 0..<2_000 {
            let letters = (0..<56).map { _ in
                "0123456789ABCDEFGHJKMNPQRSTVWXYZ".randomElement(using: &random) ?? "0"
            }
            #expect(throws: CodeError.self) { try JoinCode(parsing: String(letters)) }
        }
    }

    @Test("A recovery code entered as an invite code, or the reverse, is reported as such")
    func otherKinds() {
        #expect(throws: CodeError.recovery) { try JoinCode(parsing: house.founded.recovery) }
        #expect(throws: CodeError.invite) { try CodeText.decode(text, as: .recovery) }
    }

    @Test("No two codes share a key")
    func distinctKeys() {
        let keys = (1...20).map { house.joinCode(seed: $0).secret.key(in: house.newsroom) }
        #expect(Set(keys).count == 20)
    }

    @Test("A proof of an invite is rejected if it is copied into another greeting")
    func proof() throws {
        let hello = house.hello()
        let proof = try #require(hello.proof)
        #expect(proof.inviteKey == house.joinCode().secret.key(in: house.newsroom))
        #expect(
            try house.decode(MessageCodec.encode(.hello(hello)), from: .stranger) == .hello(hello))
        let copied = Hello(
            tag: .zero, instance: hello.instance, lamport: hello.lamport,
            factsDigest: hello.factsDigest, port: hello.port, digestHint: 0, proof: proof)
        #expect(throws: WireError.badSignature) {
            try house.decode(MessageCodec.encode(.hello(copied)), from: .stranger)
        }
    }
}
