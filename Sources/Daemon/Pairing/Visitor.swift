package import BylineClient
internal import Vocabulary

/// The newcomer's side of one try at a ``Door``.
package struct Visitor: Sendable {
    package enum Stage: Hashable, Sendable {
        case connected
        case committed(Greeting)
        /// She reads the digits to the admin.
        case showing(Greeting, Digits)
        /// The door says that they match. A false door would too, so she must check its screen.
        case accepted(Greeting)
        case confirmed(Greeting)
        case invited(code: String)
        case failed(PairingFailure)
    }

    private let party: Party
    private let keys: LinkKeys
    private let nonce: [UInt8]
    package private(set) var stage = Stage.connected

    /// - Parameter nonce: fresh random bytes.
    package init(_ party: Party, keys: LinkKeys, nonce: [UInt8]) {
        self.party = party
        self.keys = keys
        self.nonce = nonce
    }

    /// Handles a frame of the door, and returns the answer.
    package mutating func receive(_ bytes: [UInt8]) -> PairingFrame? {
        switch (stage, try? PairingFrame(bytes)) {
        case (.invited, _), (.failed, _): break
        case (_, .refusal(let failure)): stage = .failed(failure)
        case (.connected, .greeting(let greeting)):
            stage = .committed(greeting)
            return .commitment(keys.commitment(to: nonce, of: party))
        case (.committed(let greeting), .nonce(let other)):
            stage = .showing(
                greeting, keys.digits(greeting, adminNonce: other, party, newcomerNonce: nonce))
            return .reveal(nonce: nonce, party)
        case (.showing(let greeting, _), .accepted): stage = .accepted(greeting)
        case (.confirmed(let greeting), .invite(let code)):
            let content = try? CodeText.decode(code.description, as: .join)
            let isForThisNewsroom = content?.starts(with: greeting.newsroom) == true
            stage = isForThisNewsroom ? .invited(code: code.description) : .failed(.invalid)
        default: stage = .failed(.invalid)
        }
        return nil
    }

    /// She has seen that the admin's screen accepted the digits.
    package mutating func confirm() -> PairingFrame? {
        guard case .accepted(let greeting) = stage else { return nil }
        stage = .confirmed(greeting)
        return .confirmed
    }
}
