/// Every text that has existed, and what each was made from. A text is its number.
struct Texts {
    /// The text with which the article begins, and begins again.
    static let template = 0

    private var parents: [[Int]] = [[]]
    private var editions = [0]
    private var sizes: [Int: Int64] = [:]
    /// Rises when the article is archived, and begins again from the template.
    var edition = 0

    mutating func make(from parents: Int...) -> Int {
        self.parents.append(parents)
        editions.append(edition)
        return self.parents.count - 1
    }

    /// Makes another text of the same size.
    mutating func overtype(_ parent: Int) -> Int {
        let text = make(from: parent)
        sizes[text] = size(of: parent)
        return text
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
