/// Puts values into a message.
package enum Placeholders {
    /// Replaces each `{name}` that has a value. A value is never searched for placeholders.
    package static func fill(_ message: String, with values: [String: String]) -> String {
        var result = ""
        var rest = message.utf8[...]
        while let start = rest.firstIndex(of: UInt8(ascii: "{")),
            let end = rest[start...].firstIndex(of: UInt8(ascii: "}"))
        {
            let name = String(decoding: rest[start..<end].dropFirst(), as: UTF8.self)
            result += String(decoding: rest[..<start], as: UTF8.self)
            result += values[name] ?? "{\(name)}"
            rest = rest[end...].dropFirst()
        }
        return result + String(decoding: rest, as: UTF8.self)
    }
}

extension String {
    /// A formatted text for a terminal, which shows no isolates.
    package var withoutIsolates: String {
        String(unicodeScalars.filter { $0 != "\u{2068}" && $0 != "\u{2069}" })
    }

    /// The text between directional isolates (UAX #9), if it could reorder the sentence around it.
    var isolated: String {
        unicodeScalars.contains(where: \.isRightToLeft) ? "\u{2068}\(self)\u{2069}" : self
    }
}

extension Unicode.Scalar {
    /// Whether it is in a block that Unicode reserves for right-to-left scripts.
    package var isRightToLeft: Bool {
        switch value {
        case 0x0590...0x08FF, 0xFB1D...0xFDFF, 0xFE70...0xFEFC: true
        case 0x10800...0x10FFF, 0x1E800...0x1EFFF: true
        default: false
        }
    }
}
