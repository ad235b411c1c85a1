import Newsroom
import Replication
import Testing

/// How members are displayed, and how a name is resolved to a member.
@Suite struct PeopleTests {
    /// Returns the founder and three later members, two of whom have the founder's names.
    private func people(
        _ later: [(String, String)] = [("e", "d"), ("e", "d"), ("f", "d")]
    ) throws -> (People, [String]) {
        var book = try FactBook()
        for (index, names) in later.enumerated() {
            let number = UInt8(index + 2)
            book.invite(100 + number, by: 1)
            let redemption = Redemption(
                invite: FactID(FactBook.bytes(100 + number)),
                inviteKey: FactBook.bytes(100 + number),
                names: Names(
                    editor: try Text(names.0, limit: 9), device: try Text(names.1, limit: 9)),
                redeemed: WallTime(millisecondsSinceEpoch: 10),
                sealingKey: FactBook.bytes(number))
            book.add(110 + number, by: number, at: 2, .member(redemption))
        }
        let keys = (UInt8(1)...4).map { "\(FactBook.key($0))" }
        return (People(book.roster(book.facts)), keys)
    }

    @Test func `members with identical names are shown with a key prefix`() throws {
        let (people, _) = try people()
        let shown = (UInt8(1)...4).map { people.editor(FactBook.key($0)) }
        #expect(shown == ["e (010101010101)", "e (020202020202)", "e (030303030303)", "f"])
        #expect(people.editor(FactBook.key(9)) == nil)
    }

    @Test(arguments: ["\u{435}", "e\u{200B}", " e", "\u{2060}e\u{FE0F}", "e\u{3164}"])
    func `members with look-alike names are shown with a key prefix`(_ name: String) throws {
        let (people, _) = try people([(name, "other"), ("f", "d"), ("f", "other")])
        let shown = (UInt8(1)...4).map { people.editor(FactBook.key($0)) }
        #expect(shown == ["e (010101010101)", "\(name) (020202020202)", "f", "f"])
    }

    @Test func `an invisible name is shown with a key prefix`() throws {
        let (people, _) = try people([("\u{3164}", "d")])
        #expect(people.editor(FactBook.key(2)) == "\u{3164} (020202020202)")
        #expect(people.editor(FactBook.key(1)) == "e")
    }

    @Test func `a name matches all members who have it, and a key prefix matches one`() throws {
        let (people, keys) = try people()
        func meant(_ word: String) -> [MemberID] { (try? people.everybody(called: word)) ?? [] }
        #expect(meant("e") == (UInt8(1)...3).map { FactBook.key($0) })
        #expect(meant("d") == (UInt8(1)...4).map { FactBook.key($0) })
        #expect(meant("f") == [FactBook.key(4)])
        #expect(meant("e (020202020202)") == [FactBook.key(2)], "as it is shown")
        for (number, key) in zip(UInt8(1)..., keys) {
            #expect(meant(key) == [FactBook.key(number)])
            #expect(meant(String(key.prefix(8)).uppercased()) == [FactBook.key(number)])
            #expect(meant(String(key.prefix(7))) == [], "too short to be meant")
        }
    }

    @Test
    func `looking up one member fails with choices if the name is unknown or ambiguous`() throws {
        let (people, _) = try people()
        let founder = FactBook.key(1)
        #expect(try people.member(called: "f", by: founder) == FactBook.key(4))
        #expect(try people.member(called: "03030303", by: founder) == FactBook.key(3))
        #expect(try people.member(called: "f", by: FactBook.key(4)) == FactBook.key(4), "herself")
        let names = ["e (020202020202)", "e (030303030303)", "f"]
        #expect(throws: NameError.unknown("g", known: names)) {
            try people.member(called: "g", by: founder)
        }
        #expect(throws: NameError.ambiguous("e", choices: ["020202020202", "030303030303"])) {
            try people.member(called: "e", by: founder)
        }
        #expect(throws: NameError.unknown("g", known: ["e", "f"])) {
            try people.everybody(called: "g")
        }
    }
}
