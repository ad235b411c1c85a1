/// Every text that has existed, and what each was made from. A text is its number.
struct Texts {
    /// The text with which the article begins, and begins again.
    static let template = 0

    private var parents: [[Int]] = [[]]
    private var editions = [0]
    /// Each text's paragraphs. One that an edit has added has the number of that text.
    private var contents = [[-3, -2, -1]]
    private var sizes: [Int: Int64] = [:]
    /// Rises when the article is archived, and begins again from the template.
    var edition = 0

    /// Makes a text with all paragraphs of its parents, and a new one at the end.
    mutating func make(from parents: Int...) -> Int {
        var seen: Set<Int> = []
        let inherited = parents.flatMap(paragraphs).filter { seen.insert($0).inserted }
        return add(inherited + [contents.count], from: parents)
    }

    /// Makes another text of the same size, with another last paragraph.
    mutating func overtype(_ parent: Int) -> Int {
        let text = add(paragraphs(of: parent).dropLast() + [contents.count], from: [parent])
        sizes[text] = size(of: parent)
        return text
    }

    /// Makes a text without the last paragraph, unless that is the only one.
    mutating func cut(_ parent: Int) -> Int {
        let all = paragraphs(of: parent)
        return add(all.count > 1 ? all.dropLast() : all, from: [parent])
    }

    private mutating func add(_ paragraphs: [Int], from parents: [Int]) -> Int {
        self.parents.append(parents)
        editions.append(edition)
        contents.append(paragraphs)
        return contents.count - 1
    }

    func paragraphs(of text: Int) -> [Int] { contents[text] }

    /// The words of a text. No two paragraphs share one.
    func bytes(of text: Int) -> [UInt8] {
        paragraphs(of: text).flatMap { paragraph in
            let words = "abcdefgh".map { "\($0)\(paragraph + 3)" }
            return Array((words.joined(separator: " ") + ".\n\n").utf8)
        }
    }

    /// The text of this size with which another one begins; that other one if there is none.
    func prefix(of text: Int, size: Int64) -> Int {
        contents.indices.last {
            self.size(of: $0) == size && paragraphs(of: text).starts(with: paragraphs(of: $0))
        } ?? text
    }

    /// Whether a text lacks all paragraphs that a colleague has added to a base, and brings back
    /// one that she has cut, if she has cut any.
    func lacksChanges(_ text: Int, from base: Int, to replaced: Int) -> Bool {
        let saved = Set(paragraphs(of: text))
        let added = Set(paragraphs(of: replaced)).subtracting(paragraphs(of: base))
        let removed = Set(paragraphs(of: base)).subtracting(paragraphs(of: replaced))
        guard added.isDisjoint(with: saved) else { return false }
        return removed.isEmpty ? !added.isEmpty : !removed.isDisjoint(with: saved)
    }

    func parent(of text: Int) -> Int? { parents[text].first }

    func edition(of text: Int) -> Int { editions[text] }

    /// Whether `later` is `text`, or was made from it.
    func leads(_ text: Int, to later: Int) -> Bool {
        var reached: Set<Int> = [later]
        for number in stride(from: later, to: text, by: -1) where reached.contains(number) {
            reached.formUnion(parents[number])
        }
        return reached.contains(text)
    }

    static func revision(of text: Int) -> String { String(1_000_000_000_000_000 + text) }

    static func text(of revision: String?) -> Int? {
        revision.flatMap { Int($0) }.map { $0 - 1_000_000_000_000_000 }
    }

    func size(of text: Int) -> Int64 { sizes[text] ?? Int64(2_000 + text) }
}
