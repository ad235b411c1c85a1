internal import Languages

/// States in sentences what a ``LinkMap`` shows.
package struct LinkFindings {
    /// A direction between two members, as indices into the map.
    private typealias Pair = (from: Int, to: Int)

    /// How many sentences report one kind of fault, and how many names a list has.
    private static let listed = 3

    private let map: LinkMap
    private var language = Language.english

    package init(map: LinkMap) { self.map = map }

    /// One sentence, and whether it names a fault.
    package struct Line: Encodable, Sendable {
        package let text: String
        package var fault = false
        /// For the board, if the text names a command or the editor has another language.
        package var editorText: String?
    }

    /// The faults, remarks on what the map cannot show, and the next step.
    package var lines: [Line] {
        var translated = self
        translated.language = .current
        return zip(ownLines, translated.ownLines).map { line, other in
            let text = other.editorText ?? other.text
            return Line(
                text: line.text.withoutIsolates, fault: line.fault,
                editorText: text == line.text ? nil : text)
        }
    }

    private var ownLines: [Line] {
        let faults = colleagues.allSatisfy(\.isAbsent) ? [] : faults
        return faults.map { Line(text: $0, fault: true) }
            + remarks(hasFaults: !faults.isEmpty)
    }

    private var colleagues: [MemberLinks] { map.members.filter { !$0.holder.isSelf } }

    private func remarks(hasFaults: Bool) -> [Line] {
        guard !colleagues.allSatisfy(\.isAbsent) else {
            return [
                Line(
                    text: "No colleague is heard. If some are at work, run `byline doctor`.",
                    editorText: language.t("No colleague is heard."))
            ]
        }
        let known = pairs { hearing($0).isDirect || hearing($0) == .relay }
        let indirect = known.count { [.link, .relay].contains(hearing($0)) }
        var lines: [Line] = []
        if indirect > 0 {
            lines.append(
                Line(
                    text: language.t(
                        "Multicast does not arrive on {some} of {all} paths.",
                        ["some": "\(indirect)", "all": "\(known.count)"])))
        }
        if hasFaults {
            return lines + [
                Line(
                    text: "Run `byline doctor` to find the cause.",
                    editorText: language.t("Tell your administrator."))
            ]
        }
        if indirect > 0 {
            return lines + [
                Line(
                    text: "That is normal over a VPN. On one network, run `byline doctor`.",
                    editorText: language.t("That is normal over a VPN."))
            ]
        }
        let isComplete = colleagues.allSatisfy { $0.isAbsent || $0.hears != nil }
        return [
            Line(
                text: isComplete
                    ? language.t("All members who are online hear each other by multicast.")
                    : language.t("The known paths show no fault."))
        ]
    }

    private var faults: [String] {
        let oneWay = pairs(where: isOneWay)
        let unheard = pairs { hearing($0) == .unheard && !isOneWay($0) }
        let lossy = pairs { hearing($0).notableLoss != nil }
        // Only members on one network must be able to connect. Others may meet through a hub.
        let refused = pairs { pair in
            guard let path = map.path(from: pair.to, to: pair.from) else { return false }
            return path.dialFails && !path.linked && path.via == .multicast && !isOneWay(pair)
        }
        let unsynced = map.members.indices.filter { map.members[$0].unsynced }
        var all = sentences(oneWay) {
            language.t("One-way hearing: nothing arrives directly from {from} to {to}.", route($0))
        }
        all += sentences(unheard) { language.t("Nothing arrives from {from} to {to}.", route($0)) }
        all += sentences(lossy) { group in
            var values = route(group)
            values["percent"] = "\(group.compactMap { hearing($0).notableLoss }.max() ?? 0)"
            return language.t("Up to {percent}% of multicast is lost from {from} to {to}.", values)
        }
        all += sentences(refused) {
            language.t("TCP connections fail from {from} to {to}.", route($0))
        }
        guard !unsynced.isEmpty else { return all }
        return all + [
            language.t("Your daemon cannot sync with {names}.", ["names": names(unsynced)])
        ]
    }

    private func hearing(_ pair: Pair) -> LinkMap.Hearing {
        map.hearing(from: pair.from, to: pair.to)
    }

    private func isOneWay(_ pair: Pair) -> Bool {
        [.relay, .unheard].contains(hearing(pair)) && hearing((pair.to, pair.from)).isDirect
    }

    private func pairs(where isIncluded: (Pair) -> Bool) -> [Pair] {
        let all = map.members.indices
        return all.flatMap { from in all.map { (from: from, to: $0) } }.filter(isIncluded)
    }

    /// Describes the pairs in groups that share a member, so that one faulty machine takes one
    /// sentence.
    private func sentences(_ pairs: [Pair], _ describe: ([Pair]) -> String) -> [String] {
        var rest = pairs
        var lines = [String]()
        while !rest.isEmpty, lines.count < Self.listed {
            let groups = map.members.indices.flatMap { member in
                [rest.filter { $0.from == member }, rest.filter { $0.to == member }]
            }
            let largest = groups.max { $0.count < $1.count } ?? rest
            lines.append(describe(largest))
            rest.removeAll { pair in largest.contains { $0 == pair } }
        }
        let more = language.tn(
            "The same applies to {count} more path.", "The same applies to {count} more paths.",
            rest.count)
        return lines + (rest.isEmpty ? [] : [more])
    }

    private func route(_ group: [Pair]) -> [String: String] {
        ["from": names(group.map(\.from)), "to": names(group.map(\.to))]
    }

    private func names(_ members: [Int]) -> String {
        language.list(Set(members).sorted().map { map.names[$0] }, naming: Self.listed - 1)
    }
}
