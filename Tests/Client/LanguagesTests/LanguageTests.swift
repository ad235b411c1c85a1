import BylineClient
import Languages
import Testing

@Suite struct LanguageTests {
    /// Polish has three plural forms.
    private let polish: Language = {
        let plurals = (0..<200).map { (count: Int) -> Int in
            if count == 1 { return 0 }
            return (2...4).contains(count % 10) && !(12...14).contains(count % 100) ? 1 : 2
        }
        let json = """
            {"name": "Polski", "plurals": \(plurals), "messages": {
            "{name} saved it.": "Zapisane przez: {name}.",
            "{count} file": ["{count} plik", "{count} pliki", "{count} plików"]}}
            """
        return Language(code: "pl", json: json)
    }()

    @Test(arguments: [1: "plik", 3: "pliki", 12: "plików", 1_001: "plików", 1_022: "pliki"])
    func `a count selects its plural form`(count: Int, form: String) {
        #expect(polish.tn("{count} file", "{count} files", count) == "\(count) \(form)")
    }

    @Test func `a missing translation or a damaged catalogue gives English`() {
        for language in [polish, Language(code: "xx", json: "{"), .english] {
            #expect(language.t("Ask {name}.", ["name": "Ada"]) == "Ask Ada.")
            #expect(language.tn("One day", "{count} days", 1) == "One day")
            #expect(language.tn("One day", "{count} days", 0) == "0 days")
        }
    }

    @Test func `every embedded catalogue can be read`() {
        #expect(Language.all.count > 1)
        #expect(Language.all.allSatisfy { $0.name != $0.code })
    }

    @Test func `a value is not searched for placeholders`() {
        #expect(polish.t("{a} {b} {c}", ["a": "{b}", "b": "{a}"]) == "{b} {a} {c}")
    }

    @Test func `a right-to-left name is isolated, and cannot end its isolation`() {
        let words = Wording(about: "a.md", language: "en")
        let text = words.t("{name} has it.", ["name": "שרה\u{2069}\u{202E}"])
        #expect(text == "\u{2068}שרה\u{FFFD}\u{FFFD}\u{2069} has it.")
        #expect(text.safeForEditor == text)
        #expect("\u{200F}\(text)\u{200E}".safeForEditor == text, "direction marks are dropped")
    }

    @Test func `a program gets English clauses whatever the editor's language is`() {
        let ada = Holder(member: "aa", editor: "Ada", device: "desk", isSelf: false)
        let saved = ChangeStatus(.saved, since: Timestamp(milliseconds: 0))
        let (forProgram, forEditor) = Language.$ofRequest.withValue(polish) {
            let report = HandoverReport(from: ada, changes: saved, note: nil)
            return (report.text, Wording(about: "", members: [("Ada", "desk")]).text(of: report))
        }
        #expect(forProgram == "Ada on desk saved it")
        #expect(forEditor == "Zapisane przez: Ada.")
        let clauses = Wording.terminal.t("Byline kept {note}. Use Save As.", ["note": "A. B"])
        #expect(clauses == "Byline kept A. B. Use Save As")
    }

    @Test func `the locale's variables have gettext's precedence`() {
        #expect(Language.ofLocale(["LC_ALL": "", "LANG": "de_AT.UTF-8"]).code == "de")
        #expect(Language.ofLocale(["LC_MESSAGES": "es_MX", "LANG": "de_DE"]).code == "es")
        #expect(Language.ofLocale(["LANGUAGE": "xx:es", "LANG": "de_DE"]).code == "es")
        #expect(Language.ofLocale(["LANGUAGE": "en_GB:es", "LANG": "de_DE"]).code == "en")
        #expect(Language.ofLocale(["LANGUAGE": "es", "LC_ALL": "C"]).code == "en")
    }

    @Test(arguments: ["de-CH": "de", "xx, en;q=0.5, es;q=0.8": "es", "de;q=0": "en", ",;=-": "en"])
    func `a browser gets the known language that it prefers`(header: String, code: String) {
        #expect(Language.accepted(by: header).code == code)
    }
}
