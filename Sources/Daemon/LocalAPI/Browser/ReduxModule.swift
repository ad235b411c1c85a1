/// The module `byline-redux.js`, joined from its source files so that a page can copy or import
/// it as one file.
///
/// This works because the files follow three rules: they import only each other, by name; they
/// export only declarations; and no two of them declare the same name.
enum ReduxModule {
    /// The module's text.
    static let bytes = Array((parts.map(declarations) + [exports]).joined(separator: "\n").utf8)

    /// Each file comes after the files that it imports.
    private static let parts = [
        PackageResources.async_js, PackageResources.actions_js, PackageResources.reducer_js,
        PackageResources.selectors_js, PackageResources.converge_js, PackageResources.errors_js,
        PackageResources.http_js, PackageResources.stream_js, PackageResources.link_js,
        PackageResources.tab_locks_js, PackageResources.leader_js, PackageResources.follower_js,
        PackageResources.connector_js, PackageResources.working_copy_js,
        PackageResources.changes_js, PackageResources.demand_js, PackageResources.article_js,
        PackageResources.save_js,
        PackageResources.editor_js,
        PackageResources.emitter_js, PackageResources.locking_js, PackageResources.store_js,
        PackageResources.client_js,
    ]

    /// A source file without its imports, and with its exports made private.
    private static func declarations(in file: [UInt8]) -> String {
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
        lines(of: PackageResources.byline_redux_js).filter { $0.hasPrefix("export {") }
            .map { $0.prefix { $0 != "}" } + "};\n" }.joined()
    }

    private static func lines(of file: [UInt8]) -> [Substring] {
        String(decoding: file, as: UTF8.self)
            .split(separator: "\n", omittingEmptySubsequences: false)
    }
}
