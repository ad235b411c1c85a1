import Newsroom
import Testing

@Suite struct LookalikeTests {
    private func finds(_ one: String, _ other: String) throws -> Bool {
        var index = LookalikeIndex()
        index.insert(try ArticleID(one))
        let isFound = try index[ArticleID(other)] == [ArticleID(one)]
        index.remove(try ArticleID(one))
        #expect(index == LookalikeIndex())
        return isFound
    }

    @Test(arguments: [
        ("front-page", "Front-Page"), ("front-page", "front–page"), ("front-page", "front_page"),
        ("front-page", "Front Page"), ("front-page", "frontpage"), ("front-page", "./front-page"),
        ("front-page", "front-page/"), ("front-page", "front-page.md"), ("a/b", "./a//B.TXT"),
        ("front-page.md", "front-page.docx"), ("übersicht", "Übersicht"), ("v1.2", "v1.2.md"),
        ("photo", "photo.jpg"), ("новости", "Новости"), ("a.b/c", "A.B/c.markdown"),
        ("politics.tax", "politics.tax.md"), ("a.md", "a.md/"),
    ])
    func `nearly identical article ids count as similar in both directions`(
        one: String, other: String
    ) throws {
        #expect(try [finds(one, other), finds(other, one)] == [true, true])
    }

    @Test func `thousands of ids with one stem give a claim few candidates`() throws {
        var index = LookalikeIndex()
        for number in 0..<2_000 { index.insert(try ArticleID("politics.v\(number)")) }
        #expect(try index[ArticleID("politics.tax")].isEmpty)
        #expect(try index[ArticleID("politics")].count == 64)
    }

    @Test(arguments: [
        ("front-page", "front-page-2"), ("page-1-12", "page-11-2"), ("v1.2", "v1.3"),
        ("v1", "v1.2"), ("politics.tax", "politics.vote"), ("news/vote", "sport/vote"),
        ("новости", "спорт"), (".env", ".git"), ("選挙.md", "天気.md"), ("story.17", "story.18"),
        ("a.md", "a.jpg"),
    ])
    func `clearly different article ids do not count as similar`(one: String, other: String) throws
    {
        #expect(try [finds(one, other), finds(other, one)] == [false, false])
    }
}
