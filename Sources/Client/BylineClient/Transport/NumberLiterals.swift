internal import FoundationEssentials

/// Carries the numbers in an application's JSON through `Codable` digit for digit.
///
/// Foundation reads a number as an `Int64` or a `Double`, which rounds long ones. So such a literal
/// is wrapped in a marked string before decoding, and ``APICoding`` unwraps it after encoding. The
/// mark is random and never leaves the process, so no payload can contain it.
enum NumberLiterals {
    private static let opening = Array("\"\(UUID().uuidString):".utf8)
    private static let quote = UInt8(ascii: "\"")
    /// The fields of an action that belong to the application.
    private static let applicationKeys = ["\"payload\"", "\"meta\""].map { Array($0.utf8) }
    /// Integers of up to this many digits fit an `Int64`.
    private static let exactDigits = 18

    /// Set for an encoder whose output is unwrapped.
    static let unwrapsKey = CodingUserInfoKey(rawValue: "byline.unwrapsNumbers")

    /// Wraps each number that decoding could change.
    ///
    /// - Parameter everywhere: false leaves numbers outside of `payload` and `meta` alone.
    static func wrap(_ json: Data, everywhere: Bool) -> Data {
        let bytes = [UInt8](json)
        var output: [UInt8] = []
        var (index, copied, depth) = (0, 0, 0)
        // The depth of the object whose `payload` or `meta` is being read.
        var owner: Int? = everywhere ? -1 : nil
        while index < bytes.count {
            var end = index + 1
            switch bytes[index] {
            case quote:
                end = endOfString(at: index, in: bytes)
                if owner == nil, isKey(endingAt: end, in: bytes),
                    applicationKeys.contains(where: { $0[...] == bytes[index..<end] })
                {
                    owner = depth
                }
            case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
            case UInt8(ascii: "}"), UInt8(ascii: "]"), UInt8(ascii: ","):
                if owner == depth { owner = nil }
                if bytes[index] != UInt8(ascii: ",") { depth -= 1 }
            case UInt8(ascii: "-"), UInt8(ascii: "0")...UInt8(ascii: "9"):
                guard owner != nil else { break }
                while end < bytes.count, "0123456789+-.eE".utf8.contains(bytes[end]) { end += 1 }
                guard isAtRisk(bytes[index..<end]), !isKey(endingAt: end, in: bytes) else { break }
                output += bytes[copied..<index]
                output += opening
                output += bytes[index..<end]
                output.append(quote)
                copied = end
            default: break
            }
            index = end
        }
        return copied == 0 ? json : Data(output + bytes[copied...])
    }

    /// Turns wrapped numbers back into their literals.
    static func unwrap(_ json: Data) -> Data {
        let bytes = [UInt8](json)
        var output: [UInt8] = []
        var (index, copied) = (0, 0)
        while index < bytes.count {
            guard bytes[index] == quote else {
                index += 1
                continue
            }
            let end = endOfString(at: index, in: bytes)
            if end - index > opening.count, bytes[index...].starts(with: opening) {
                output += bytes[copied..<index]
                output += bytes[index + opening.count..<end - 1]
                copied = end
            }
            index = end
        }
        return copied == 0 ? json : Data(output + bytes[copied...])
    }

    private static func endOfString(at start: Int, in bytes: [UInt8]) -> Int {
        var index = start + 1
        while index < bytes.count, bytes[index] != quote {
            index += bytes[index] == UInt8(ascii: "\\") ? 2 : 1
        }
        return min(index + 1, bytes.count)
    }

    private static func isKey(endingAt end: Int, in bytes: [UInt8]) -> Bool {
        bytes[end...].first { $0 > UInt8(ascii: " ") } == UInt8(ascii: ":")
    }

    /// Returns whether `literal` is a valid number (RFC 8259, section 6) other than a short
    /// integer. An invalid number is left for the decoder to reject.
    private static func isAtRisk(_ literal: ArraySlice<UInt8>) -> Bool {
        var rest = literal
        func skip(_ signs: String) -> Bool {
            guard let first = rest.first, signs.utf8.contains(first) else { return false }
            rest.removeFirst()
            return true
        }
        func skipDigits() -> Int {
            var count = 0
            while skip("0123456789") { count += 1 }
            return count
        }
        let isNegative = skip("-")
        let isZero = skip("0")
        let digits = isZero ? 1 : skipDigits()
        guard digits > 0 else { return false }
        if rest.isEmpty { return digits > exactDigits || isNegative && isZero }
        if skip("."), skipDigits() == 0 { return false }
        if skip("eE") {
            _ = skip("+-")
            guard skipDigits() > 0 else { return false }
        }
        return rest.isEmpty
    }
}

/// A type whose JSON contains applications' actions, and that keeps their numbers as written.
protocol CarriesActions: Decodable {}

extension Event: CarriesActions {}
extension EmittedAction: CarriesActions {}
extension Array: CarriesActions where Element == EmittedAction {}
extension VerbatimActionRequest: CarriesActions {}
