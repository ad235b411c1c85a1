/// Generates this run's service instance names, and host names for the embedded responder. Names
/// are opaque, random per run and never reused, so a name that a killed backend leaves in other
/// hosts' caches cannot collide with its successor. Every name after the first has a new random
/// suffix, so two daemons that collide once then diverge.
final class InstanceNames {
    private let stem: String
    private var issued = 0

    /// Creates the names for a member. The random number `run` distinguishes this run from the
    /// member's other runs.
    init(memberTag: String, run: UInt32) {
        let hex = String(run, radix: 16)
        let padding = String(repeating: "0", count: 8 - hex.count)
        stem = "\(Self.prefix(memberTag: memberTag))-\(padding)\(hex)-"
    }

    /// Returns the prefix of all of a member's names. Other daemons rely on it; see ``FreshQuery``.
    static func prefix(memberTag: String) -> String {
        // Tags may contain any visible ASCII, so keep only characters that are valid in host names.
        let tag = memberTag.lowercased().prefix(DiscoveryLimits.tagBytesInName).filter {
            $0.isASCII && ($0.isLetter || $0.isNumber)
        }
        return "byline-\(tag)"
    }

    /// Returns the member prefix of a received instance name.
    static func prefix(ofInstance name: String) -> String {
        name.split(separator: "-", maxSplits: 2).prefix(2).joined(separator: "-")
    }

    /// Returns a name that this run has not used before, valid as a DNS label and as a host name.
    func next() -> String {
        issued += 1
        guard issued > 1 else { return stem + String(issued) }
        return stem + "\(issued)-\(String(UInt16.random(in: .min ... .max), radix: 16))"
    }

    /// Returns whether a name belongs to this run, whether or not it is still in use.
    func includes(_ name: String) -> Bool {
        name.hasPrefix(stem)
    }
}
