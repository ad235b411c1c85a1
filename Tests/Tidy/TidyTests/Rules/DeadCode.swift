/// Finds declarations that the product does not use.
///
/// A use in the simulator or the tests counts only for a `package` declaration. Everything else
/// must be used by the daemon or the command line. An enum case is used where it is constructed,
/// not where it is matched. Names are compared as text, so a used declaration hides an unused one
/// of the same name.
enum DeadCode {
    /// Names that only libraries use: NIO's handlers, ArgumentParser and the runtime.
    static let expectedByLibraries: Set<String> = [
        "InboundIn", "InboundOut", "OutboundIn", "OutboundOut", "channelActive", "channelInactive",
        "channelRead", "channelReadComplete", "channelWritabilityChanged", "decodeLast",
        "didTerminate", "errorCaught", "handlerAdded", "handlerRemoved", "produceMore",
        "superEncoder", "unownedExecutor", "userInboundEventTriggered", "validate",
        // Editors and agents read these fields, or pass this flag.
        "supported", "openClose", "textDocumentSync", "codeActionProvider",
        "executeCommandProvider", "stdio",
    ]

    /// The modules that other packages import. Their public declarations count as used.
    static let exported: Set<String> = ["BylineClient", "Redux"]

    /// A name, and where it is declared.
    typealias Found = (name: String, file: SourceFile, line: Int)

    /// Returns every declaration in the sources that appears unused, including the exceptions.
    static func names(in files: [SourceFile]) -> [Found] {
        let files = files.filter(\.isSwift)
        let product = Uses(in: files.filter { !isTool($0) })
        let anywhere = Uses(in: files)
        return files.filter(\.isSource).flatMap { (file) -> [Found] in
            var enumeration = 0
            return file.mentions.compactMap { (name, line, role) -> Found? in
                if role == .declared && file.code[line].has("enum") { enumeration = line }
                guard role == .declared || role == .declaredCase else { return nil }
                let owner = role == .declared ? line : enumeration
                let isShared = isTool(file) || file.code[owner].has("package")
                let uses = isShared ? anywhere : product
                guard !uses.have(name, role), !isReached(file, line, role, owner: owner) else {
                    return nil
                }
                return (name, file, line)
            }
        }
    }

    /// The uses of names in a set of files.
    private struct Uses {
        private var made: Set<String> = []
        private var named: Set<String> = []

        init(in files: [SourceFile]) {
            for mention in files.lazy.flatMap(\.mentions) {
                if mention.role == .made { made.insert(mention.name) }
                if mention.role == .named { named.insert(mention.name) }
            }
        }

        func have(_ name: String, _ role: Mentions.Role) -> Bool {
            made.contains(name) || role == .declared && named.contains(name)
        }
    }

    /// Whether the file belongs to the tests or the simulator.
    private static func isTool(_ file: SourceFile) -> Bool { file.isTest || file.isSimulator }

    /// Whether the declaration is reached without its name appearing in our code: from another
    /// package, the linker, a superclass or a raw value.
    private static func isReached(
        _ file: SourceFile, _ line: Int, _ role: Mentions.Role, owner: Int
    ) -> Bool {
        let code = file.code[owner]
        if code.has("public"), file.target.map(exported.contains) == true { return true }
        let raw = ["String", "Int", "UInt8", "UInt16", "Int32", "CodingKey", "CaseIterable"]
        if role == .declaredCase { return raw.contains(where: code.has) }
        let attributes = file.code[max(0, line - 1)...line]
        return attributes.contains { $0.has("@main") || $0.has("@_cdecl") || $0.has("override") }
    }
}

extension Rule {
    static let deadCode = Rule("every declaration is used") { files in
        DeadCode.names(in: files).filter { !DeadCode.expectedByLibraries.contains($0.name) }.map {
            $0.file.finding(
                $0.line, "nothing uses `\($0.name)`",
                instead: "delete it with its tests, or make it `package` if only tests need it")
        }
    }
}
