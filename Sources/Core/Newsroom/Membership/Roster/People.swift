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
        for fact in facts.ordered {
            switch fact.body {
            case .genesis(let genesis): names[fact.author] = genesis.founder
            case .member(let redemption): names[fact.author] = redemption.names
            default: continue
            }
        }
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
        for alike in bearers.values { add(alike) { $0.count > 1 } }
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
    /// is compared ignoring case and invisible characters, then by some of its words, then without
    /// its accents.
    public func everybody(called word: String) throws(NameError) -> [MemberID] {
        var named = named(word)
        for reading in [Self.words, Self.parts, Self.partsWithoutAccents] where named.isEmpty {
            named = partlyNamed(word, reading: reading)
        }
        guard !named.isEmpty else {
            throw .unknown(word, known: Set(names.values.map(\.editor.description)).sorted())
        }
        return named
    }

    /// Returns the single current member that matches `word`, by the same rule. If several match,
    /// `speaker` is excluded.
    ///
    /// - Parameters:
    ///   - acceptsPart: false if "Ada" only suggests Ada Lovelace.
    ///   - choose: selects one of several matches, or returns nil.
    public func member(
        called word: String, by speaker: MemberID, acceptsPart: Bool = false,
        choose: ([MemberID]) -> MemberID? = { _ in nil }
    ) throws(NameError) -> MemberID {
        let here = roster.orderedIDs.filter { $0 != speaker }.compactMap { editor($0) }.sorted()
        guard let named = try? everybody(called: word) else { throw .unknown(word, known: here) }
        let members = named.filter { roster.includes($0) }
        let others = members.filter { $0 != speaker }
        if !acceptsPart, !members.isEmpty, self.named(word).isEmpty {
            throw .partial(word, names: Set(members.compactMap(editor)).sorted())
        }
        guard others.count < 2 else {
            if let chosen = choose(others) { return chosen }
            throw .ambiguous(
                word, choices: others.map { self.uniqueName(for: $0, among: others) }.sorted())
        }
        guard let member = others.first ?? members.first else { throw .removed(word, known: here) }
        return member
    }

    /// Returns the current members whom a part of a name would also find if accents did not count:
    /// María García for "Maria", which finds Maria Rossi.
    public func passedOver(by word: String) -> [MemberID] {
        let found = ((try? everybody(called: word)) ?? []) + partlyNamed(word, reading: Self.parts)
        return partlyNamed(word, reading: Self.partsWithoutAccents).filter {
            roster.includes($0) && !found.contains($0)
        }
    }

    /// Returns the other current members whose editors' names read like this member's.
    public func namesakes(of member: MemberID) -> [MemberID] {
        func words(_ id: MemberID) -> [String]? { names[id].map { Self.words(in: "\($0.editor)") } }
        return roster.orderedIDs.filter { $0 != member && words($0) == words(member) }
    }

    private func named(_ word: String) -> [MemberID] {
        let all = names.keys.sorted()
        func spellings(_ id: MemberID) -> [String] {
            names[id].map { ["\($0.editor)", "\($0.device)", editor(id) ?? ""] } ?? []
        }
        let mayBeKey = word.utf8.count >= Self.fewestDigits
        let exact = all.filter { id in
            let isKey = mayBeKey && "\(id)".hasPrefix(word.lowercased())
            return isKey || spellings(id).contains(word)
        }
        let typed = Self.words(in: word)
        guard exact.isEmpty, !typed.isEmpty else { return exact }
        return all.filter { id in
            let withDevice = spellings(id).prefix(2).joined(separator: " on ")
            return (spellings(id) + [withDevice]).map(Self.words).contains(typed)
        }
    }

    private func partlyNamed(_ word: String, reading: (String) -> [String]) -> [MemberID] {
        let typed = Set(reading(word))
        guard !typed.isEmpty else { return [] }
        return names.filter { typed.isSubset(of: reading("\($1.editor)")) }.keys.sorted()
    }

    /// Returns a name's words, with a double name such as Müller-Brandt as two.
    private static func parts(in name: String) -> [String] {
        words(in: name).flatMap { word in
            word.unicodeScalars.split(whereSeparator: \.properties.isDash).map { String($0) }
        }
    }

    /// Returns a key for each part that is equal for Zoë and Zoe, and for Łukasz and Lukasz.
    /// Unicode names such a letter after its base, as in LATIN SMALL LETTER L WITH STROKE.
    private static func partsWithoutAccents(in name: String) -> [String] {
        parts(in: name).map { part in
            let letters = part.unicodeScalars.filter {
                $0.properties.generalCategory != .nonspacingMark
            }
            return letters.map { letter in
                let words = (letter.properties.name ?? String(letter)).split(separator: " ")
                return words.prefix { $0 != "WITH" }.joined()
            }.joined(separator: " ")
        }
    }

    /// Returns a name's words as they are read, without case or invisible characters.
    private static func words(in name: String) -> [String] {
        let visible = name.unicodeScalars.filter { !$0.properties.isDefaultIgnorableCodePoint }
        return caseless(String(visible)).split(whereSeparator: \.isWhitespace).map(String.init)
    }

    /// Returns a name that selects one of several members: her own name, or else her device's, or
    /// else her key prefix.
    private func uniqueName(for id: MemberID, among others: [MemberID]) -> String {
        func ifUnique(_ name: (Names) -> Text) -> String? {
            let own = names[id].map(name)
            return others.count { names[$0].map(name) == own } == 1 ? own?.description : nil
        }
        let editor = homonyms.contains(id) ? nil : ifUnique(\.editor)
        return editor ?? ifUnique(\.device) ?? digits(id)
    }

    /// Returns the other machines whose editor has this member's name, compared without case.
    package static func namesakes(of member: MemberID, in roster: Roster) -> [MemberID] {
        func name(_ id: MemberID) -> String? {
            roster.members[id].map { caseless("\($0.names.editor)") }
        }
        let own = name(member)
        return roster.orderedIDs.filter { $0 != member && !roster.isSeat($0) && name($0) == own }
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
    /// It is only a part of these names, and a whole one is required.
    case partial(String, names: [String])
    /// The member with this name was removed. `known` lists the current members.
    case removed(String, known: [String])
    /// Several members have this name. Each of `choices` selects one of them.
    case ambiguous(String, choices: [String])
}
