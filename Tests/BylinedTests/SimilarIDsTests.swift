import Testing

@testable import NewsroomAPI

@Suite struct SimilarIDsTests {
    @Test(arguments: [
        ("front-page", "Front-Page"), ("front-page", "front–page"), ("front-page", "front_page"),
        ("front-page", "Front Page"), ("front-page", "frontpage"), ("front-page", "./front-page"),
        ("front-page", "front-page/"), ("front-page", "front-page.md"), ("a/b", "./a//B.TXT"),
        ("front-page.md", "front-page.docx"), ("übersicht", "Übersicht"), ("v1.2", "v1.2.md"),
        ("photo", "photo.jpg"), ("новости", "Новости"),
    ])
    func `nearly identical article ids count as similar in both directions`(
        one: String, other: String
    ) {
        #expect(SimilarIDs.match(one, other) && SimilarIDs.match(other, one))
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
