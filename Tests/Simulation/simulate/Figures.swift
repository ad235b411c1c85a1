internal import Foundation

enum Figures {
    /// Formats a value with one decimal place below 100, and none otherwise.
    static func short(_ value: Double) -> String {
        String(format: abs(value) < 100 ? "%.1f" : "%.0f", value)
    }

    /// The CPU time used by this process and its terminated children.
    static var cpuSeconds: Double {
        [RUSAGE_SELF, RUSAGE_CHILDREN].reduce(0) { sum, who in
            var usage = rusage()
            getrusage(who.rawValue, &usage)
            return [usage.ru_utime, usage.ru_stime].reduce(sum) {
                $0 + Double($1.tv_sec) + Double($1.tv_usec) / 1_000_000
            }
        }
    }

    static func short(_ value: Double?) -> String { value.map { short($0) } ?? "-" }

    /// Says for each invariant in how many seeds it was exempt.
    static func exemptions(_ seeds: [String: Int], of invariants: [String]) -> String {
        "exempt seeds: " + invariants.map { "\($0) \(seeds[$0] ?? 0)" }.joined(separator: ", ")
    }

    /// Describes some times by their median, their maximum, and how many are within a second.
    static func spread(_ milliseconds: [Int64]) -> String {
        let times = milliseconds.sorted()
        guard let longest = times.last else { return "-" }
        return "\(times[times.count / 2]) ms (median), at most \(longest) ms; "
            + "\(times.count { $0 <= 1_000 }) of \(times.count) within 1 s"
    }
}
