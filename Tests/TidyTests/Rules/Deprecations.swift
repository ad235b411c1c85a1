extension Rule {
    /// Warnings are errors, so the attribute also keeps the product from calling these shims.
    static let deprecations = Rule(
        "deprecated API is marked, and is in its module's Deprecated folder",
        in: { $0.isSwift && $0.isSource }
    ) { file, index in
        let mark = "@available(*, deprecated"
        let line = file.code[index]
        guard file.path.contains("/Deprecated/") else {
            guard line.contains(mark) else { return nil }
            return file.finding(
                index, "a deprecated declaration is outside the Deprecated folder",
                instead: "move it to the module's Deprecated folder")
        }
        let isDeclaration = line.hasPrefix("public ") || line.hasPrefix("extension ")
        guard isDeclaration, !line.has("import"), !file.code[max(0, index - 1)].hasPrefix(mark)
        else { return nil }
        return file.finding(
            index, "this declaration is not marked as deprecated",
            instead: "put `\(mark), message:)` on the line above, and name its replacement")
    }
}
