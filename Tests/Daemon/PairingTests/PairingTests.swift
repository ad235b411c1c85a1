import BylineClient
import Pairing
import Testing
import Vocabulary

private func bytes(_ value: UInt8, _ count: Int = 32) -> [UInt8] {
    Array(repeating: value, count: count)
}

private func text(_ string: String) throws -> Text { try Text(string, limit: 128) }

/// Ada's door and Noor, with the values of the test vector in Protocol.md.
private struct Meeting {
    let noor: Party
    let greeting: Greeting
    var keys = LinkKeys(admin: bytes(1), newcomer: bytes(2))
    var door: Door<Int>
    var visitor: Visitor
    var now = Duration.zero
    var invites = 0

    init() throws {
        noor = try Party(editor: text("Noor"), device: text("laptop-7"))
        greeting = try Greeting(
            newsroom: bytes(5, 16), name: text("The Daily Example"),
            admin: Party(editor: text("Ada"), device: text("desk-1")))
        door = Door(greeting)
        visitor = Visitor(noor, keys: keys, nonce: bytes(4))
    }

    /// Performs an action, and carries frames both ways on link 1 until both sides wait.
    mutating func run(_ action: Door<Int>.Action) {
        for effect in step(action) {
            if effect == .signInvite { invites += 1 }
            if case .send(let frame, 1) = effect, let answer = visitor.receive(frame.bytes) {
                run(.received(1, answer.bytes))
            }
        }
    }

    @discardableResult
    mutating func step(_ action: Door<Int>.Action) -> [Door<Int>.Effect] {
        door.reduce(action, at: now)
    }

    @discardableResult
    mutating func connect(_ link: Int) -> [Door<Int>.Effect] {
        step(.connected(link, keys, nonce: bytes(3)))
    }

    /// Returns the digits on Noor's screen.
    mutating func knock() throws -> Digits {
        visitor = Visitor(noor, keys: keys, nonce: bytes(4))
        run(.connected(1, keys, nonce: bytes(3)))
        guard case .showing(_, let digits) = visitor.stage else { throw PairingFailure.invalid }
        return digits
    }

    mutating func confirm() { if let frame = visitor.confirm() { run(.received(1, frame.bytes)) } }

    func code(newsroom: UInt8 = 5) throws -> Text {
        try text(CodeText.encode(bytes(newsroom, 16) + bytes(6, 16), as: .join))
    }
}

@Suite struct PairingTests {
    @Test func `the commitment and the digits match the protocol's test vector`() throws {
        var meeting = try Meeting()
        let hash = meeting.keys.commitment(to: bytes(4), of: meeting.noor)
        #expect(
            hash.map { String(256 + Int($0), radix: 16).dropFirst() }.joined()
                == "939b969c44ea211ab1d3e5780afdd83726c8f48e13beb9d7a4a3caf2e864b082")
        #expect(try meeting.knock().description == "932 700")
    }

    @Test func `the invite is signed only after both have confirmed, and closes the door`() throws {
        var meeting = try Meeting()
        let digits = try meeting.knock()
        #expect(meeting.door.status.stage == .asking && meeting.door.status.editor == "Noor")
        meeting.confirm()
        meeting.run(.typed(digits))
        #expect(meeting.door.status.stage == .accepted && meeting.invites == 0)
        meeting.confirm()
        #expect(meeting.invites == 1)
        meeting.run(.signed(code: try meeting.code()))
        #expect(try meeting.visitor.stage == .invited(code: meeting.code().description))
        #expect(meeting.connect(2) == [.hangUp(2)])
    }

    @Test func `a relay gets different digits on its two links, and no code`() throws {
        // It copies every name and nonce, but must prove its own key on each link.
        var withNoor = try Meeting()
        var withAda = try Meeting()
        withNoor.keys = LinkKeys(admin: bytes(9), newcomer: bytes(2))
        withAda.keys = LinkKeys(admin: bytes(1), newcomer: bytes(9))
        let shown = try withNoor.knock()
        #expect(try withAda.knock() != shown)
        withAda.run(.typed(shown))
        withAda.run(.received(1, PairingFrame.confirmed.bytes))
        #expect(withAda.visitor.stage == .failed(.wrongDigits) && withAda.invites == 0)
    }

    @Test func `a relay that passes the frames on unchanged fails at the reveal`() throws {
        var meeting = try Meeting()
        meeting.run(.connected(1, LinkKeys(admin: bytes(1), newcomer: bytes(9)), nonce: bytes(3)))
        #expect(meeting.door.status.failures == [.invalid])
    }

    @Test func `a wrong reveal, wrong digits and an abandoned try close the door`() throws {
        var meeting = try Meeting()
        let commitment = PairingFrame.commitment(bytes(0)).bytes
        meeting.connect(2)
        meeting.step(.received(2, commitment))
        meeting.step(.received(2, PairingFrame.reveal(nonce: bytes(4), meeting.noor).bytes))
        _ = try meeting.knock()
        meeting.run(.typed(try #require(Digits(typed: "000000"))))
        meeting.connect(3)
        meeting.step(.received(3, commitment))
        #expect(meeting.door.isOpen)
        meeting.step(.disconnected(3))
        #expect(meeting.door.status.failures == [.invalid, .wrongDigits, .abandoned])
        #expect(meeting.door.status.stage == .tooManyTries)
        #expect(meeting.connect(4) == [.hangUp(4)])
    }

    @Test func `a caller cannot confirm in the admin's place`() throws {
        var meeting = try Meeting()
        _ = try meeting.knock()
        meeting.run(.received(1, PairingFrame.confirmed.bytes))
        #expect(meeting.visitor.stage == .failed(.invalid) && meeting.invites == 0)
    }

    @Test func `silent callers cost no try, and disturb no newcomer`() throws {
        var meeting = try Meeting()
        meeting.connect(2)
        meeting.now = .seconds(5)
        #expect(meeting.step(.tick) == [.send(.refusal(.late), to: 2), .hangUp(2)])
        meeting.connect(3)
        let digits = try meeting.knock()
        #expect(meeting.connect(4).suffix(2) == [.send(.refusal(.busy), to: 4), .hangUp(4)])
        meeting.step(.received(4, [0]))
        meeting.step(.disconnected(3))
        meeting.run(.typed(digits))
        #expect(meeting.door.status.stage == .accepted && meeting.door.status.failures.isEmpty)
    }

    @Test func `a try ends after two minutes, and the door after five, also without a tick`() throws
    {
        var meeting = try Meeting()
        let digits = try meeting.knock()
        meeting.now = .seconds(120)
        meeting.run(.typed(digits))
        #expect(meeting.visitor.stage == .failed(.late) && meeting.door.status.failures == [.late])
        meeting.now = .seconds(300)
        #expect(meeting.connect(2) == [.hangUp(2)])
        #expect(meeting.door.status.stage == .expired)
    }

    @Test(arguments: 0..<3, [Door<Int>.Action.close, .disconnected(1)])
    func `an interruption at any step delivers no code`(step: Int, by: Door<Int>.Action) throws {
        var meeting = try Meeting()
        let digits = try meeting.knock()
        if step == 0 { meeting.step(by) }
        meeting.run(.typed(digits))
        if step == 1 { meeting.step(by) }
        meeting.confirm()
        if step == 2 { meeting.step(by) }
        meeting.connect(2)
        #expect(meeting.invites == (step == 2 ? 1 : 0))
        #expect(try meeting.step(.signed(code: meeting.code())) == [])
    }

    @Test func `the newcomer refuses an early code, and one for another newsroom`() throws {
        var meeting = try Meeting()
        meeting.run(.typed(try meeting.knock()))
        var unconfirmed = meeting.visitor
        _ = unconfirmed.receive(PairingFrame.invite(code: try meeting.code()).bytes)
        meeting.confirm()
        meeting.run(.signed(code: try meeting.code(newsroom: 7)))
        #expect(
            unconfirmed.stage == .failed(.invalid) && meeting.visitor.stage == .failed(.invalid))
    }

    @Test func `a frame that is cut, too long or has a control character is invalid`() throws {
        let whole = PairingFrame.greeting(try Meeting().greeting).bytes
        let endings: [[UInt8]] = [[0x1B], [0xFF], [0x31, 0]]
        let damaged = endings.map { Array(whole.dropLast()) + $0 }
        for frame in whole.indices.map({ Array(whole[..<$0]) }) + damaged {
            #expect(throws: PairingFailure.invalid) { try PairingFrame(frame) }
        }
    }

    @Test func `digits can be typed with blanks, and in any script`() {
        for typed in ["042917", " 042 917\r", "042-917", "０４２９１７", "۰۴۲۹۱۷"] {
            #expect(Digits(typed: typed)?.description == "042 917")
        }
        for typed in ["", "42917", "0429170", "O42917"] { #expect(Digits(typed: typed) == nil) }
    }
}
