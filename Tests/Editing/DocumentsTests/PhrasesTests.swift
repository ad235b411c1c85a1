import Documents
import Testing

@Suite struct PhrasesTests {
    private static let base = """
        The council met on Monday.

        - It approved six new buses.

        The mayor was absent.

        A vote follows in May.

        """
    private static let corrected = base.replacing("Monday", with: "Tuesday")
    private static let cut = base.replacing("\nA vote follows in May.\n", with: "")
    private static let extended = base + "\nResidents had asked for ten more buses.\n"
    private static let edited = base.replacing("absent", with: "abroad")

    private func undoes(_ saved: String, _ replaced: String, from base: String = base) throws
        -> Bool
    {
        let texts = try [saved, replaced, base].map { try #require(Phrases(Array($0.utf8))) }
        return texts[0].undoesChanges(from: texts[2], to: texts[1])
    }

    @Test(arguments: [
        (corrected, edited), (corrected, base), (cut, edited), (cut, base + "\nOne more.\n"),
        (extended, base + "\nThe driver's union did not comment today.\n"),
    ])
    func `an old window undoes a correction, a cut or an addition`(replaced: String, saved: String)
        throws
    {
        #expect(try undoes(saved, replaced))
    }

    @Test(arguments: [
        (corrected, corrected.replacing("absent", with: "abroad")),
        (corrected, corrected + "\nResidents had asked for ten more buses.\n"),
        (corrected, base.replacing("Monday", with: "Friday")),
        (extended, base + "\nResidents had asked for more.\n"),
        (cut, cut + "\nThe driver's union did not comment today.\n"),
        ("\u{FEFF}" + base.replacing("- ", with: "* ").replacing("\n", with: "\r\n"), edited),
    ])
    func `editing on from the newer text undoes nothing`(replaced: String, saved: String) throws {
        #expect(try !undoes(saved, replaced))
    }

    @Test func `each character of a text without spaces is a word`() throws {
        let text = "市议会星期一开会。批准了六辆新公交车。市长缺席。"
        let replaced = text.replacing("一", with: "二")
        #expect(try undoes(text.replacing("缺", with: "出"), replaced, from: text))
    }

    @Test func `a number's punctuation counts, and a table's delimiter does not`() {
        let phrases = { (text: String) in Phrases(Array(text.utf8)) }
        #expect(phrases("It costs 2.4 million.") != phrases("It costs 24 million."))
        #expect(phrases("bus,2.4,6\nferry,\"1,5\",new") == phrases("bus;2.4;6\r\nferry;1,5;new"))
    }

    @Test func `the values of attributes form no phrase`() throws {
        let page = { (id: Int) in "<p id=\"p\(id)\" at=\"\(id)\">The council met on Monday.</p>" }
        #expect(try !undoes(page(1), page(2), from: page(1)))
    }

    @Test func `a PDF, a binary file and a large text have no phrases`() {
        let large = Array(String(repeating: "word ", count: 210_000).utf8)
        for bytes in [Array("%PDF-1.7 a b c".utf8), Array("a b c\0".utf8), large] {
            #expect(Phrases(bytes) == nil)
        }
    }
}
