import FoundationEssentials
import Newsroom
import Replication
import Testing

@testable import Wire

@Suite("Wait requests and offers")
struct WaitRequestTests {
    let house: House

    init() throws {
        house = try House()
    }

    @Test("A wait request survives a round trip, and so does a withdrawn one")
    func roundTrip() throws {
        let plain = WaitEntry(
            article: house.article, lamport: LamportStamp(clamping: 1),
            member: house.members[0].member)
        for body in [.wish(try house.waitRequest()), .wish(plain), .withdrawnWish] as [EntryBody] {
            let entry = house.entry(body, requesting: house.article)
            #expect(try house.decode(entries: [entry.payload.statement]) == [entry])
        }
        let waitRequest = try house.waitRequest()
        #expect(
            try WaitEntryCodec.decode(
                WaitEntryCodec.encode(waitRequest), member: waitRequest.member) == waitRequest)
    }

    @Test("A wait request carries its agent's name, up to the limit")
    func agent() throws {
        let longest = String(repeating: "a", count: NewsroomLimits.agentBytes)
        let waitRequest = WaitEntry(
            article: house.article, lamport: LamportStamp(clamping: 1),
            member: house.members[0].member,
            metadata: ClaimMetadata(agent: try Text(longest, limit: NewsroomLimits.agentBytes)))
        let entry = house.entry(.wish(waitRequest), requesting: house.article)
        #expect(try house.decode(entries: [entry.payload.statement]) == [entry])
        #expect(
            try WaitEntryCodec.decode(
                WaitEntryCodec.encode(waitRequest), member: waitRequest.member) == waitRequest)
        var field = WaitEntryCodec.field(waitRequest)
        field.agent += "a"
        #expect(throws: WireError.self) {
            try WaitEntryCodec.value(of: field, member: waitRequest.member)
        }
    }

    @Test("A wait request without an agent has the encoding of earlier releases")
    func withoutAgent() throws {
        func waitRequest(agent: Text?) throws -> WaitEntry {
            WaitEntry(
                article: try ArticleID("a"), lamport: LamportStamp(clamping: 5),
                member: house.members[0].member,
                metadata: ClaimMetadata(
                    desk: try Text("d", limit: 1), title: try Text("t", limit: 1),
                    note: try Text("n", limit: 1), agent: agent),
                ask: Ask(
                    lamport: LamportStamp(clamping: 6), message: try Text("m", limit: 1),
                    within: .milliseconds(100)))
        }
        // Fields 1 to 8.
        let earlier: [UInt8] = [
            0x0a, 1, 0x61, 0x10, 5, 0x1a, 1, 0x64, 0x22, 1, 0x74, 0x2a, 1, 0x6e, 0x30, 6, 0x3a, 1,
            0x6d, 0x40, 100,
        ]
        let plain = try waitRequest(agent: nil)
        let named = try waitRequest(agent: Text("x", limit: 1))
        #expect(WaitEntryCodec.encode(plain) == earlier)
        #expect(try WaitEntryCodec.decode(earlier, member: plain.member) == plain)
        let agentField: [UInt8] = [0x4a, 1, 0x78]
        #expect(WaitEntryCodec.encode(named) == earlier + agentField)
    }

    @Test("A wait request that does not match its key, or is from the future, is rejected")
    func keys() throws {
        let waitRequest = WaitEntryCodec.field(try house.waitRequest())
        let letter = UInt8(ascii: "w")
        let good = [letter] + house.article.text.utf8
        #expect(try house.decode(entries: [statement(waitRequest, key: good)]).count == 1)
        let article = Array(house.article.text.utf8)
        let wrong = [
            [letter], [letter, 0xff], [UInt8(ascii: "c")] + article, [UInt8(ascii: "x")] + article,
            [],
        ]
        for key in wrong {
            for field in [waitRequest, Byline_V1_Wish()] {
                #expect(throws: WireError.self, "\(key)") {
                    try house.decode(entries: [statement(field, key: key)])
                }
            }
        }
        #expect(throws: WireError.malformed, "another article") {
            try house.decode(entries: [statement(waitRequest, key: good + [0x32])])
        }
        var unstamped = waitRequest
        unstamped.lamport = 0
        var early = waitRequest
        early.lamport = 9_003
        for field in [unstamped, early] {
            #expect(throws: WireError.malformed) {
                try house.decode(entries: [statement(field, key: good)])
            }
        }
        let bodiless = house.forged(
            .entry(
                .filled {
                    $0.instance = house.instance.field
                    $0.version = 1
                    $0.lamport = 9_002
                    $0.key = Data(good)
                }))
        #expect(throws: WireError.malformed) { try house.decode(entries: [bodiless]) }
    }

    @Test("A released claim can name the next holder, and a held claim that does is rejected")
    func offers() throws {
        for waitRequest in [nil, LamportStamp(clamping: 77)] {
            var claim = try house.claim()
            claim.status = .released
            claim.offer = Offer(to: house.members[2].member, waitID: waitRequest)
            let entry = house.entry(claim)
            #expect(try house.decode(entries: [entry.payload.statement]) == [entry])
            #expect(
                try ClaimCodec.decode(
                    ClaimCodec.encode(claim), member: claim.member, in: house.newsroom) == claim)
            claim.status = .held
            let held = house.entry(claim).payload.statement
            #expect(throws: WireError.malformed) { try house.decode(entries: [held]) }
        }
    }

    @Test("An answer survives a round trip under the key of its asker and article")
    func answers() throws {
        for word in [
            Answer.AnswerKind.declined, .busy, .later(.seconds(0)), .later(.seconds(86_400)),
        ] {
            let entry = house.entry(house.answer(word))
            #expect(try house.decode(entries: [entry.payload.statement]) == [entry])
        }
        let answer = AnswerCodec.field(house.answer(.declined))
        var wordless = answer
        wordless.word = .unspecified
        var later = answer
        later.word = .UNRECOGNIZED(9)
        let letter = UInt8(ascii: "n")
        let asker = house.members[1].member.key.bytes
        let text = house.article.text.utf8
        for (field, key, error) in [
            (answer, [letter] + asker + text, nil), (answer, [letter] + text, .malformed),
            (answer, [letter] + house.members[2].member.key.bytes + text, .malformed),
            (wordless, [letter] + asker + text, nil), (later, [letter] + asker + text, nil),
        ] as [(Byline_V1_Answer, [UInt8], WireError?)] {
            let statement = house.forged(
                .entry(
                    .filled {
                        $0.instance = house.instance.field
                        $0.version = 1
                        $0.lamport = 9_003
                        $0.key = Data(key)
                        $0.answer = field
                    }))
            guard let error else {
                #expect(try house.decode(entries: [statement]).count == 1)
                continue
            }
            #expect(throws: error) { try house.decode(entries: [statement]) }
        }
    }

    @Test("An ask older than its wait request, or with a zero or excessive timeout, is rejected")
    func questions() throws {
        let good = WaitEntryCodec.field(try house.waitRequest())
        let key = [UInt8(ascii: "w")] + house.article.text.utf8
        let most = UInt32(NewsroomLimits.maximumAskTimeout.milliseconds)
        for (asked, within) in [(7_999, 1_000), (8_001, 0), (8_001, most + 1), (9_003, 1_000)]
            as [(UInt64, UInt32)]
        {
            var waitRequest = good
            waitRequest.asked = asked
            waitRequest.within = within
            #expect(throws: WireError.malformed, "\(asked) \(within)") {
                try house.decode(entries: [statement(waitRequest, key: key)])
            }
        }
        var longest = good
        longest.within = most
        #expect(try house.decode(entries: [statement(longest, key: key)]).count == 1)
    }

    private func statement(_ waitRequest: Byline_V1_Wish, key: [UInt8]) -> SignedStatement {
        house.forged(
            .entry(
                .filled {
                    $0.instance = house.instance.field
                    $0.version = 1
                    $0.lamport = 9_002
                    $0.key = Data(key)
                    $0.wish = waitRequest
                }))
    }
}
