/// A JavaScript module, joined from its source files so that a page can copy or import it as one
/// file.
///
/// This works because the files follow three rules: they import only each other, without a cycle,
/// or `byline-redux.js` in one line; they export only declarations; and no two of them declare the
/// same name, even in different folders.
struct JoinedModule {
    static let redux = JoinedModule(entry: "byline-redux.js")
    static let socket = JoinedModule(entry: "socket.js")

    private static let reduxImport = "\"../byline-redux.js\";"

    let entry: String

    var text: String {
        var files: [String] = []
        addImports(of: entry, to: &files)
        return (files + [entry]).map(statements).joined(separator: "\n")
    }

    /// Lists each file after the files that it imports.
    private func addImports(of file: String, to files: inout [String]) {
        for line in lines(of: file) where line.hasSuffix(".js\";") && !line.hasPrefix("/") {
            let specifier = line.dropLast(2).split(separator: "\"").last ?? ""
            let path = resolve(specifier, importedBy: file)
            guard !files.contains(path), !line.hasSuffix(Self.reduxImport) else { continue }
            addImports(of: path, to: &files)
            files.append(path)
        }
    }

    /// The path of an imported file. The specifier is relative to the file that imports it.
    private func resolve(_ specifier: Substring, importedBy file: String) -> String {
        var path = file.split(separator: "/").dropLast()
        for step in specifier.split(separator: "/") where step != "." {
            path = step == ".." ? path.dropLast() : path + [step]
        }
        return path.joined(separator: "/")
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
