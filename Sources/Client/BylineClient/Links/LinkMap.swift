/// Who hears whom, arranged for display. `byline who --links` and the board both show it.
package struct LinkMap {
    /// How one member hears another.
    package enum Hearing: Equatable {
        case itself
        case multicast(loss: Int)
        case link
        case relay
        case unheard
        /// The speaker is not heard, and is gone from the local daemon's view too.
        case gone
        case unknown

        var isDirect: Bool {
            if case .multicast = self { true } else { self == .link }
        }

        /// The percentage of lost multicast, if it is too high to be ordinary Wi-Fi noise.
        package var notableLoss: Int? {
            if case .multicast(let loss) = self, loss >= 10 { loss } else { nil }
        }
    }

    /// The members: the local one first, and absent ones last.
    package let members: [MemberLinks]
    /// Each member's shortest name that is unique.
    package let names: [String]
    /// Each listener's paths, by the speaker's id.
    private let paths: [[String: MemberPath]]

    package init(_ links: [MemberLinks]) {
        func key(_ one: MemberLinks) -> (Int, String, String) {
            (one.holder.isSelf ? 0 : one.isAbsent ? 2 : 1, one.holder.editor, one.holder.device)
        }
        members = links.sorted { key($0) < key($1) }
        names = members.map(\.holder).map { holder in
            let isUnique = links.count { $0.holder.editor == holder.editor } == 1
            return isUnique ? holder.editor : "\(holder.editor) on \(holder.device)"
        }
        paths = members.map { member in
            Dictionary((member.hears ?? []).map { ($0.member, $0) }) { first, _ in first }
        }
    }

    /// Returns a listener's report about a speaker. Both are indices of ``members``.
    func path(from speaker: Int, to listener: Int) -> MemberPath? {
        paths[listener][members[speaker].holder.member]
    }

    /// Returns why it is unknown whom a member hears, or nil if it is known.
    package func missingReport(of index: Int) -> String? {
        let member = members[index]
        guard member.hears == nil else { return nil }
        if member.isAbsent { return "offline (switched off, or not reachable from here)" }
        let numbers = (member.version ?? "").split(separator: ".").compactMap { Int($0) }
        guard let version = member.version, numbers.lexicographicallyPrecedes([0, 5]) else {
            return "no report of whom it hears"
        }
        return "version \(version) does not report whom it hears"
    }

    /// Returns how a listener hears a speaker.
    package func hearing(from speaker: Int, to listener: Int) -> Hearing {
        guard speaker != listener else { return .itself }
        guard let path = path(from: speaker, to: listener) else { return .unknown }
        return switch path.via {
        case .multicast: .multicast(loss: path.multicastLoss ?? 0)
        case .link: .link
        case .relay: .relay
        case .unheard: members[speaker].isAbsent ? .gone : .unheard
        default: .unknown
        }
    }
}

extension MemberLinks {
    /// Whether nothing arrives from the member. One that is gone but reports is heard one way.
    var isAbsent: Bool { state == .gone && hears == nil }
}
