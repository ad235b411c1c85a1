import BylineClient
import Testing

@testable import Notifications

@Suite struct FileNameTests {
    private let article = "News/Budget_: le vote.md~0123456789abcdef"
    private let text = "Ada would like Budget_: le vote.md~0123456789abcdef."

    @Test func `a notification has the file's real name`() {
        var folder = FolderReport(name: "News", path: "/news", mode: .copy)
        folder.files = [FolderReport.File(article: article, modified: Timestamp(milliseconds: 0))]
        folder.files[0].fullName = "News/Budget\u{A0}: le vote.md"
        let shown = DesktopNotification(text, about: article, names: FileNames(in: [folder]))
        #expect(shown.summary == "News/Budget\u{A0}: le vote.md")
        #expect(shown.body == "Ada would like Budget\u{A0}: le vote.md.")
    }

    @Test func `a file that the watcher has not listed loses only its hash`() {
        #expect(
            DesktopNotification(text, about: article).body == "Ada would like Budget_: le vote.md.")
        #expect(DesktopNotification(text, about: "News/a~2.md").summary == "News/a~2.md")
    }
}
