package import Glibc

/// Formatting in this machine's current time zone.
extension Timestamp {
    /// Returns the local time, such as "14:03", preceded by the date if it differs from that of
    /// `now`.
    public func minute(now: Timestamp) -> String {
        isSameDay(as: now) ? minute : dayAndMinute
    }

    /// The local date and time, such as "2025-11-23 14:03".
    public var dayAndMinute: String {
        let day = local
        return
            "\(1_900 + day.tm_year)-\(Self.pad(1 + day.tm_mon))-\(Self.pad(day.tm_mday)) \(minute)"
    }

    /// Creates a timestamp from a local time; nil if `parts` is not a valid date and time. A time
    /// that a clock change skipped, such as midnight in some zones, moves forward by the size of
    /// the change.
    package init?(local parts: tm) {
        tzset()
        var normal = parts
        let seconds = mktime(&normal)
        // If mktime(3) normalized the date, it was invalid.
        guard (0..<24).contains(parts.tm_hour), (0..<60).contains(parts.tm_min),
            (0..<60).contains(parts.tm_sec), normal.tm_year == parts.tm_year,
            normal.tm_mon == parts.tm_mon, normal.tm_mday == parts.tm_mday
        else { return nil }
        self.init(milliseconds: Int64(seconds) * 1_000)
    }

    /// Returns whether both timestamps fall on the same local day.
    package func isSameDay(as other: Timestamp) -> Bool {
        let day = local
        let otherDay = other.local
        return (day.tm_year, day.tm_yday) == (otherDay.tm_year, otherDay.tm_yday)
    }

    /// The local time with seconds, such as "14:03:07".
    public var second: String { "\(minute):\(Self.pad(local.tm_sec))" }

    private var minute: String { "\(Self.pad(local.tm_hour)):\(Self.pad(local.tm_min))" }

    /// The local time. It does not use Foundation, which caches the time zone at startup, because
    /// the editor may travel while the daemon runs.
    package var local: tm {
        tzset()
        var seconds = time_t(milliseconds / 1_000)
        var parts = tm()
        localtime_r(&seconds, &parts)
        return parts
    }

    private static func pad(_ number: Int32) -> String { (number < 10 ? "0" : "") + "\(number)" }
}
