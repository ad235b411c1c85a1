import Foundation
import Testing

/// The README and the pages of the DocC catalogues, as people read them in the repository.
@Suite struct PageTests {
    @Test("every link of a page leads to a file")
    func links() throws {
        let pages = try Repository.files().filter { $0.path.hasSuffix(".md") }
        #expect(!pages.isEmpty)
        for page in pages {
            let folder = Repository.root.appendingPathComponent(page.path)
                .deletingLastPathComponent()
            for target in Self.links(in: page) {
                let file = folder.appendingPathComponent(target).standardized
                #expect(
                    FileManager.default.fileExists(atPath: file.path),
                    "\(page.path) links to \(target), which is not there")
            }
        }
    }

    /// The targets of Markdown's links and pictures within the repository.
    private static func links(in page: SourceFile) -> [String] {
        page.lines.filter { $0.utf8.contains(UInt8(ascii: "]")) }
            .flatMap { line in line.matches(of: /\]\(([^)#]+)[^)]*\)/).map { $0.1 } }
            .filter { !$0.hasPrefix("http") }.map(String.init)
    }
}
