internal import BylineClient
internal import Glibc

/// Parses times that users enter: `15:00`, `yesterday 15:00` and `2025-11-23 15:00` in the local
/// time zone, or RFC 3339 with an explicit zone.
enum PointInTime {
    /// The accepted formats, for error messages.
    static let forms = "15:00, \"yesterday 15:00\", \"2025-11-23 15:00\" or 2025-11-23T15:00:00Z"

    /// Parses a time. Returns nil if `text` matches none of the formats.
    static func read(_ text: String, now: Timestamp) -> Timestamp? {
        if let time = Timestamp(text) { return time }
        let words = text.split { $0 == " " || $0 == "T" }
        guard let clock = words.last.flatMap({ numbers($0, ":", 2...3) }), words.count <= 2,
            var parts = day(words.count == 2 ? String(words[0]) : "today", now)
        else { return nil }
        parts.tm_hour = clock[0]
        parts.tm_min = clock[1]
        parts.tm_sec = clock.dropFirst(2).first ?? 0
        return Timestamp(local: parts)
    }

    /// Returns the start of the day `2025-11-23`, `today` or `yesterday`, or nil for other text.
    static func day(_ text: String, now: Timestamp) -> Timestamp? {
        day(text, now).flatMap(Timestamp.init(local:))
    }

    /// Returns the start of the following day.
    static func end(ofDay text: String, now: Timestamp) -> Timestamp? {
        // A day has 23 to 25 hours.
        day(text, now: now).flatMap {
            day("today", now: Timestamp(milliseconds: $0.milliseconds + 36 * 3_600_000))
        }
    }

    private static func day(_ word: String, _ now: Timestamp) -> tm? {
        let today = now.local
        switch word {
        case "today": return tm(year: today.tm_year, month: today.tm_mon, day: today.tm_mday)
        case "yesterday":
            // Use noon, which a daylight saving change cannot move to another day.
            var noon = tm(year: today.tm_year, month: today.tm_mon, day: today.tm_mday - 1)
            noon.tm_hour = 12
            guard mktime(&noon) >= 0 else { return nil }
            return tm(year: noon.tm_year, month: noon.tm_mon, day: noon.tm_mday)
        default:
            guard let numbers = numbers(word[...], "-", 3...3) else { return nil }
            return tm(year: numbers[0] - 1_900, month: numbers[1] - 1, day: numbers[2])
        }
    }

    private static func numbers(
        _ text: Substring, _ separator: Character, _ count: ClosedRange<Int>
    ) -> [Int32]? {
        let parts = text.split(separator: separator, omittingEmptySubsequences: false)
        let isPlain = parts.allSatisfy { (1...4).contains($0.count) && $0.allSatisfy(\.isNumber) }
        let numbers = parts.compactMap { Int32($0) }
        guard isPlain, count.contains(parts.count), numbers.count == parts.count else { return nil }
        return numbers
    }
}

extension tm {
    /// Creates the start of a day, with the year and month numbered as in mktime(3).
    fileprivate init(year: Int32, month: Int32, day: Int32) {
        self.init()
        tm_year = year
        tm_mon = month
        tm_mday = day
        tm_isdst = -1
    }
}
