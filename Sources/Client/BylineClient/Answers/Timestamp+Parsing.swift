internal import Glibc

extension Timestamp {
    /// Parses an RFC 3339 date-time (section 5.6); nil for any other text.
    ///
    /// It also accepts a space for the `T`, and the offsets `+0100` and `+01` of ISO 8601. A leap
    /// second counts as the second after it, and a fraction is rounded to milliseconds.
    public init?(_ text: String) {
        var reader = TimeReader(rest: Array(text.utf8)[...])
        guard let year = reader.number(digits: 4, in: 0...9_999), reader.skip("-"),
            let month = reader.number(in: 1...12), reader.skip("-"),
            let day = reader.number(in: 1...31), reader.skip("Tt "),
            let hour = reader.number(in: 0...23), reader.skip(":"),
            let minute = reader.number(in: 0...59), reader.skip(":"),
            let second = reader.number(in: 0...60), let fraction = reader.fraction(),
            let offset = reader.offset(), reader.rest.isEmpty
        else { return nil }
        var date = tm()
        date.tm_year = year - 1_900
        date.tm_mon = month - 1
        date.tm_mday = day
        let midnight = Int64(timegm(&date))
        // timegm(3) turns February 30 into a day of March.
        guard date.tm_mday == day else { return nil }
        let seconds = midnight + Int64(hour * 3_600 + (minute - offset) * 60 + second)
        self.init(milliseconds: seconds * 1_000 + Int64(fraction))
    }
}

/// Reads the parts of a time from left to right.
private struct TimeReader {
    private static let digits = UInt8(ascii: "0")...UInt8(ascii: "9")

    var rest: ArraySlice<UInt8>

    /// Skips the next character if it is in `characters`, and returns whether it was.
    mutating func skip(_ characters: String) -> Bool {
        guard let next = rest.first, characters.utf8.contains(next) else { return false }
        rest.removeFirst()
        return true
    }

    mutating func number(digits count: Int = 2, in range: ClosedRange<Int32>) -> Int32? {
        let digits = rest.prefix(count)
        guard digits.count == count, digits.allSatisfy(Self.digits.contains) else { return nil }
        rest.removeFirst(count)
        let value = Self.value(of: digits)
        return range.contains(value) ? value : nil
    }

    /// Reads the fraction of a second, in milliseconds; 0 if there is none.
    mutating func fraction() -> Int32? {
        guard skip(".") else { return 0 }
        let digits = rest.prefix(while: Self.digits.contains)
        guard !digits.isEmpty else { return nil }
        rest.removeFirst(digits.count)
        return (Self.value(of: (digits + Array("000".utf8)).prefix(4)) + 5) / 10
    }

    /// Reads the offset from UTC, in minutes.
    mutating func offset() -> Int32? {
        if skip("Zz") { return 0 }
        let sign: Int32 = rest.first == UInt8(ascii: "-") ? -1 : 1
        guard skip("+-"), let hours = number(in: 0...23) else { return nil }
        guard skip(":") || !rest.isEmpty else { return sign * hours * 60 }
        return number(in: 0...59).map { sign * (hours * 60 + $0) }
    }

    private static func value(of digits: ArraySlice<UInt8>) -> Int32 {
        digits.reduce(0) { $0 * 10 + Int32($1 - Self.digits.lowerBound) }
    }
}
