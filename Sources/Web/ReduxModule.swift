/// The module `byline-redux.js`, joined from its source files so that a page can copy or import
/// it as one file.
///
/// This works because the files follow three rules: they import only each other, without a cycle;
/// they export only declarations; and no two of them declare the same name.
enum ReduxModule {
    private static let entry = "byline-redux.js"

    static var text: String {
        var files: [String] = []
        addImports(of: entry, to: &files)
        return (files.map(declarations) + [exports]).joined(separator: "\n")
    }

    /// Lists each file after the files that it imports.
    private static func addImports(of file: String, to files: inout [String]) {
        for line in lines(of: file) where line.hasSuffix(".js\";") && !line.hasPrefix("/") {
            let name = "src/" + (line.dropLast(2).split(separator: "/").last ?? "")
            guard !files.contains(name) else { continue }
            addImports(of: name, to: &files)
            files.append(name)
        }
    }

    /// A source file without its imports, and with its exports made private.
    private static func declarations(in file: String) -> String {
        var isInImport = false
        return lines(of: file).compactMap { line -> Substring? in
            if line.hasPrefix("/** @import ") { return nil }
            guard !isInImport, !line.hasPrefix("import ") else {
                isInImport = !line.hasSuffix(";")
                return nil
            }
            return line.hasPrefix("export ") ? line.dropFirst("export ".count) : line
        }.joined(separator: "\n")
    }

    /// The entry file's lines `export { a, b } from "./file.js";` as `export { a, b };`.
    private static var exports: String {
        lines(of: entry).filter { $0.hasPrefix("export {") }
            .map { $0.prefix { $0 != "}" } + "};\n" }.joined()
    }

    private static func lines(of file: String) -> [Substring] {
        (EmbeddedFiles.texts["redux/" + file] ?? "")
            .split(separator: "\n", omittingEmptySubsequences: false)
    }
}
