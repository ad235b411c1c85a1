package import BylineClient
package import Vocabulary

/// A person at a machine. Neither name proves anything until the digits match.
package struct Party: Hashable, Sendable {
    package let editor: Text
    package let device: Text

    package init(editor: Text, device: Text) {
        self.editor = editor
        self.device = device
    }

    var fields: [[UInt8]] { [editor.utf8, device.utf8] }
}

/// All that an open door tells any caller.
package struct Greeting: Hashable, Sendable {
    package let newsroom: [UInt8]
    package let name: Text
    package let admin: Party

    package init(newsroom: [UInt8], name: Text, admin: Party) {
        self.newsroom = newsroom
        self.name = name
        self.admin = admin
    }

    var fields: [[UInt8]] { [newsroom, name.utf8] + admin.fields }
}

/// A message of the pairing link: a byte for its kind, and then its fields.
package enum PairingFrame: Hashable, Sendable {
    case greeting(Greeting)
    case commitment([UInt8])
    case nonce([UInt8])
    case reveal(nonce: [UInt8], Party)
    case accepted
    case confirmed
    case invite(code: Text)
    case refusal(PairingFailure)

    package var bytes: [UInt8] {
        switch self {
        case .greeting(let greeting): [1] + Self.join(greeting.fields)
        case .commitment(let hash): [2] + Self.join([hash])
        case .nonce(let nonce): [3] + Self.join([nonce])
        case .reveal(let nonce, let party): [4] + Self.join([nonce] + party.fields)
        case .accepted: [5]
        case .confirmed: [6]
        case .invite(let code): [7] + Self.join([code.utf8])
        case .refusal(let failure): [8] + Self.join([Array(failure.rawValue.utf8)])
        }
    }

    /// Puts a byte with its length before each field.
    static func join(_ fields: [[UInt8]]) -> [UInt8] { fields.flatMap { [UInt8($0.count)] + $0 } }

    package init(_ bytes: [UInt8]) throws(PairingFailure) {
        var reader = FieldReader(rest: bytes.dropFirst())
        switch bytes.first {
        case 1:
            self = .greeting(
                try Greeting(
                    newsroom: reader.bytes(PairingLimits.newsroomBytes), name: reader.text(),
                    admin: reader.party()))
        case 2: self = .commitment(try reader.bytes(PairingLimits.nonceBytes))
        case 3: self = .nonce(try reader.bytes(PairingLimits.nonceBytes))
        case 4: self = try .reveal(nonce: reader.bytes(PairingLimits.nonceBytes), reader.party())
        case 5: self = .accepted
        case 6: self = .confirmed
        case 7: self = .invite(code: try reader.text())
        case 8:
            guard let reason = PairingFailure(rawValue: try reader.text().description) else {
                throw .invalid
            }
            self = .refusal(reason)
        default: throw .invalid
        }
        guard reader.rest.isEmpty else { throw .invalid }
    }
}

private struct FieldReader {
    var rest: ArraySlice<UInt8>

    mutating func bytes(_ expected: Int? = nil) throws(PairingFailure) -> [UInt8] {
        guard let length = rest.popFirst().map(Int.init), length <= rest.count else {
            throw .invalid
        }
        if let expected, length != expected { throw .invalid }
        defer { rest.removeFirst(length) }
        return Array(rest.prefix(length))
    }

    mutating func text() throws(PairingFailure) -> Text {
        guard let string = String(validating: try bytes(), as: UTF8.self),
            let text = try? Text(string, limit: VocabularyLimits.nameBytes)
        else { throw .invalid }
        return text
    }

    mutating func party() throws(PairingFailure) -> Party {
        try Party(editor: text(), device: text())
    }
}
