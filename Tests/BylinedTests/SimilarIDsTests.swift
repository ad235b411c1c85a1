import Newsroom
import Testing

@testable import NewsroomAPI

@Suite struct SimilarIDsTests {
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
        #expect(SimilarIDs.match(one, other) && SimilarIDs.match(other, one))
        var index = LookalikeIndex()
        index.insert(try ArticleID(one))
        #expect(try index[ArticleID(other)] == [ArticleID(one)])
    }

    @Test(arguments: [("новости", "спорт"), ("選挙.md", "天気.md"), ("story.17", "story.18")])
    func `unrelated ids are not compared, in any script`(one: String, other: String) throws {
        var index = LookalikeIndex()
        index.insert(try ArticleID(one))
        #expect(try index[ArticleID(other)].isEmpty)
    }

    @Test(arguments: [
        ("front-page", "front-page-2"), ("page-1-12", "page-11-2"), ("v1.2", "v1.3"),
        ("v1", "v1.2"), ("politics.tax", "politics.vote"), ("news/vote", "sport/vote"),
        ("новости", "спорт"), (".env", ".git"),
    ])
    func `clearly different article ids do not count as similar`(one: String, other: String) {
        #expect(!SimilarIDs.match(one, other) && !SimilarIDs.match(other, one))
    }
}
