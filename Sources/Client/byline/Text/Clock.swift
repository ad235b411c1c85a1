internal import BylineClient
internal import FoundationEssentials

/// Formats times for people, in the local time zone.
enum Clock {
    static func now() -> Timestamp {
        Timestamp(Date())
    }

    /// Returns text such as "3 min ago". A time in the future by the local clock is "just now".
    static func ago(_ time: Timestamp, now: Timestamp) -> String {
        let isNow = now.milliseconds - time.milliseconds < 2_000
        return isNow ? "just now" : length(from: time, to: now) + " ago"
    }

    /// Returns text such as "3 min".
    static func length(from time: Timestamp, to now: Timestamp) -> String {
        let seconds = (now.milliseconds - time.milliseconds) / 1_000
        switch seconds {
        case ..<60: return "\(seconds) s"
        case ..<3_600: return "\(seconds / 60) min"
        case ..<86_400: return "\(seconds / 3_600) h"
        case ..<172_800: return "1 day"
        default: return "\(seconds / 86_400) days"
        }
    }

    /// Returns text such as "14:03 (3 min ago)", with the date if it is not today.
    static func since(_ time: Timestamp, now: Timestamp) -> String {
        "\(time.minute(now: now)) (\(ago(time, now: now)))"
    }
}
