/// A JavaScript module, joined from its source files so that a page can copy or import it as one
/// file.
///
/// This works because the files follow three rules: they import only each other, without a cycle,
/// or `byline-redux.js` in one line; they export only declarations; and no two of them declare the
/// same name.
struct JoinedModule {
    static let redux = JoinedModule(entry: "byline-redux.js", folder: "src/")
    static let socket = JoinedModule(entry: "socket.js", folder: "socket/")

    private static let reduxImport = "\"../byline-redux.js\";"

    let entry: String
    /// The folder of the files that the entry imports.
    let folder: String

    var text: String {
        var files: [String] = []
        addImports(of: entry, to: &files)
        return (files + [entry]).map(statements).joined(separator: "\n")
    }

    /// Lists each file after the files that it imports.
    private func addImports(of file: String, to files: inout [String]) {
        for line in lines(of: file) where line.hasSuffix(".js\";") && !line.hasPrefix("/") {
            let name = folder + (line.dropLast(2).split(separator: "/").last ?? "")
            guard !files.contains(name), !line.hasSuffix(Self.reduxImport) else { continue }
            addImports(of: name, to: &files)
            files.append(name)
        }
    }

    /// A file without its imports of the other files. Only the entry keeps its exports.
    private func statements(in file: String) -> String {
        var isInImport = false
        return lines(of: file).compactMap { line -> Substring? in
            if line.hasPrefix("/** @import ") { return nil }
            if line.hasSuffix(Self.reduxImport) {
                return line.dropLast(Self.reduxImport.count) + "\"./byline-redux.js\";"
            }
            guard !isInImport, !line.hasPrefix("import ") else {
                isInImport = !line.hasSuffix(";")
                return nil
            }
            guard line.hasPrefix("export ") else { return line }
            guard file == entry else { return line.dropFirst("export ".count) }
            // `export { a, b } from "./file.js";` becomes `export { a, b };`.
            return line.hasPrefix("export {") ? line.prefix { $0 != "}" } + "};" : line
        }.joined(separator: "\n")
    }

    private func lines(of file: String) -> [Substring] {
        (EmbeddedFiles.texts["redux/" + file] ?? "")
            .split(separator: "\n", omittingEmptySubsequences: false)
    }
}
