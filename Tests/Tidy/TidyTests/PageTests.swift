import Foundation
import Testing

/// The README and the manual, as people read them in the repository.
@Suite struct PageTests {
    private static let manual = "Sources/Documentation/"
    private let pages: [SourceFile]

    init() throws {
        pages = try Repository.files().filter { $0.path.hasSuffix(".md") }
        try #require(pages.count > 10)
    }

    @Test("every link points to a file, and to a heading if it names one")
    func links() throws {
        for page in pages {
            let location = Repository.root.appendingPathComponent(page.path)
            for (path, anchor) in Self.links(in: page) {
                let file =
                    path.isEmpty
                    ? location
                    : location.deletingLastPathComponent().appendingPathComponent(path).standardized
                #expect(
                    FileManager.default.fileExists(atPath: file.path),
                    "\(page.path) links to \(path), which does not exist")
                guard let anchor else { continue }
                let target = pages.first { file.path == Repository.root.path + "/" + $0.path }
                #expect(
                    target.map(Self.anchors)?.contains(anchor) == true,
                    "\(page.path) links to \(path)#\(anchor), and there is no such heading")
            }
        }
    }

    @Test("the README links to each folder's first page, which links to the folder's other pages")
    func contents() throws {
        for path in pages.map(\.path) where path.hasPrefix(Self.manual) {
            let name = URL(fileURLWithPath: path).lastPathComponent
            let isFirst = name == "README.md"
            let index = isFirst ? name : "\(path.dropLast(name.count))README.md"
            let listed = Self.links(in: try page(index)).map(\.path)
            #expect(listed.contains(isFirst ? path : name), "link to \(path) from \(index)")
        }
    }

    /// A lab test compares `openapi.yaml` with the routes of a running daemon.
    @Test("the Routes page lists exactly the routes of openapi.yaml")
    func routes() throws {
        let description = try #require(
            try Repository.files().first { $0.path == "Sources/Daemon/LocalAPI/openapi.yaml" })
        var path = ""
        var routes = Set<String>()
        for line in description.lines.prefix(while: { $0 != "components:" }) {
            if let match = line.wholeMatch(of: /\s{2}(\/.*):/) { path = String(match.1) }
            if let match = line.wholeMatch(of: /\s{4}(get|post|delete):/) {
                routes.insert("\(match.1.uppercased()) \(path)")
            }
        }
        let documented = try page(Self.manual + "reference/Routes.md").lines.compactMap { line in
            line.prefixMatch(of: /\| `((?:GET|POST|DELETE) [^`]+)`/).map { String($0.1) }
        }
        #expect(routes.count > 40)
        #expect(routes.symmetricDifference(documented).sorted() == [])
    }

    private func page(_ path: String) throws -> SourceFile {
        try #require(pages.first { $0.path == path })
    }

    /// The targets of a page's links and images within the repository.
    private static func links(in page: SourceFile) -> [(path: String, anchor: String?)] {
        page.lines.filter { $0.utf8.contains(UInt8(ascii: "]")) }
            .flatMap { line in line.matches(of: /\]\(([^)#]*)(?:#([^)]*))?\)/) }
            .filter { !$0.1.hasPrefix("http") }.map { (String($0.1), $0.2.map(String.init)) }
    }

    /// The anchors of a page's headings, as GitHub and most Markdown viewers derive them.
    private static func anchors(in page: SourceFile) -> [String] {
        page.lines.filter { $0.hasPrefix("#") }.map { heading in
            heading.drop { $0 == "#" || $0 == " " }.lowercased()
                .filter { $0.isLetter || $0.isNumber || " -_".contains($0) }
                .replacing(" ", with: "-")
        }
    }
}
