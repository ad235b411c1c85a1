public import Replication

/// The names of all current and former members. This is the only place that decides how a member is
/// displayed and how a typed name is resolved.
///
/// Names are chosen freely, so two members may have identical or confusable names. A prefix of the
/// key then distinguishes them.
public struct People: Sendable {
    private let names: [MemberID: Names]
    private let homonyms: Set<MemberID>
    private let roster: Roster

    /// The number of key digits shown to distinguish members, which people also copy.
    private static let shownDigits = 12
    /// The minimum length of a typed key prefix, so that none matches by accident.
    private static let fewestDigits = 8

    /// Collects the names from the facts.
    public init(_ facts: FactSet) {
        var names: [MemberID: Names] = [:]
        // order-free: each key has one effective genesis or redemption
        for fact in facts.ordered {
            switch fact.body {
            case .genesis(let genesis): names[fact.author] = genesis.founder
            case .member(let redemption): names[fact.author] = redemption.names
            default: continue
            }
        }
        // order-free: builds a dictionary
        for (id, member) in facts.roster.members { names[id] = member.names }
        // order-free: builds a dictionary
        for (id, removed) in facts.roster.removed {
            if let former = removed.member { names[id] = former.names }
        }
        homonyms = Self.homonyms(names, in: facts.roster)
        self.names = names
        roster = facts.roster
    }

    /// Returns the members whose names are ambiguous.
    private static func homonyms(_ names: [MemberID: Names], in roster: Roster) -> Set<MemberID> {
        var bearers: [[ConfusableSkeleton]: [MemberID]] = [:]
        var spellings: [ConfusableSkeleton: [MemberID]] = [:]
        var homonyms: Set<MemberID> = []
        // order-free: counted
        for (id, name) in names {
            let skeleton = ConfusableSkeleton(name.editor)
            if skeleton.isBlank { homonyms.insert(id) }
            bearers[[skeleton, ConfusableSkeleton(name.device)], default: []].append(id)
            spellings[skeleton, default: []].append(id)
        }
        // One editor's devices spell the name identically, so a different spelling is another
        // person.
        func areSeveral(_ alike: [MemberID]) -> Bool {
            Set(alike.map { names[$0]?.editor }).count > 1
        }
        func add(_ alike: [MemberID], if areMistaken: ([MemberID]) -> Bool) {
            guard areMistaken(alike) else { return }
            // A former member does not affect how current members are displayed.
            let here = alike.filter { roster.includes($0) }
            homonyms.formUnion(areMistaken(here) ? alike : alike.filter { !here.contains($0) })
        }
        // order-free: builds a set
        for alike in bearers.values { add(alike) { $0.count > 1 } }
        // order-free: builds a set
        for alike in spellings.values { add(alike, if: areSeveral) }
        return homonyms
    }

    /// Returns the editor's name for display, or nil for an unknown key. A key prefix is appended
    /// if another member has the same editor and device names, or a confusable editor name: "Ada",
    /// "Ada (3f9a12bc04de)".
    public func editor(_ id: MemberID) -> String? {
        names[id].map { names in
            homonyms.contains(id) ? "\(names.editor) (\(digits(id)))" : "\(names.editor)"
        }
    }

    /// Returns a member's names exactly as they were given.
    public func names(of id: MemberID) -> Names? { names[id] }

    /// Returns all current and former members that match `word`, sorted. It can be an editor name,
    /// a device name, a displayed name, a key or a key prefix. If nothing matches exactly, a name
    /// matches in any case.
    public func everybody(called word: String) throws(NameError) -> [MemberID] {
        // order-free: sorted
        var named = names.keys.filter { id in
            names[id].map { "\($0.editor)" == word || "\($0.device)" == word } == true
                || editor(id) == word
                || word.utf8.count >= Self.fewestDigits && "\(id)".hasPrefix(word.lowercased())
        }.sorted()
        if named.isEmpty {
            let lowered = Self.caseless(word)
            // order-free: sorted
            named = names.filter { _, names in
                [names.editor, names.device].contains { Self.caseless("\($0)") == lowered }
            }.keys.sorted()
        }
        guard !named.isEmpty else {
            throw .unknown(word, known: Set(names.values.map(\.editor.description)).sorted())
        }
        return named
    }

    /// Returns the single current member that matches `word`, by the same rule. If several match,
    /// `speaker` is excluded.
    public func member(called word: String, by speaker: MemberID) throws(NameError) -> MemberID {
        let here = roster.orderedIDs.filter { $0 != speaker }.compactMap { editor($0) }.sorted()
        guard let named = try? everybody(called: word) else { throw .unknown(word, known: here) }
        let members = named.filter { roster.includes($0) }
        let others = members.filter { $0 != speaker }
        guard others.count < 2 else {
            throw .ambiguous(
                word, choices: others.map { self.uniqueName(for: $0, among: others) }.sorted())
        }
        guard let member = others.first ?? members.first else { throw .removed(word, known: here) }
        return member
    }

    /// Returns a name that selects one of several members: its device name, or else its key prefix.
    private func uniqueName(for id: MemberID, among others: [MemberID]) -> String {
        let device = names[id]?.device
        let isAlone = !others.contains { $0 != id && names[$0]?.device == device }
        return isAlone ? device?.description ?? digits(id) : digits(id)
    }

    /// Returns one form for all spellings of a name that differ in case, in any language: İpek and
    /// ipek, IŞIK and Işık, ΝΙΚΟΣ and νικος.
    private static func caseless(_ name: String) -> String {
        name.uppercased().map { $0 == "İ" ? "i" : $0.lowercased() }.joined()
    }

    private func digits(_ id: MemberID) -> String { String("\(id)".prefix(Self.shownDigits)) }
}

/// The reason why a name does not identify a member.
public enum NameError: Error, Hashable, Sendable {
    /// No member has this name. `known` lists the valid names.
    case unknown(String, known: [String])
    /// The member with this name was removed. `known` lists the current members.
    case removed(String, known: [String])
    /// Several members have this name. Each of `choices` selects one of them.
    case ambiguous(String, choices: [String])
}
