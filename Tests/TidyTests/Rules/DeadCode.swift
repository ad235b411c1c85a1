/// What the product declares and does not use.
///
/// What only the simulator and tests use counts as used if it is `package`, which says so: all else
/// must be reached from the daemon or the command. An enum's case is used where a value is made of
/// it, not where one is told apart. Names are compared as text, so that one name with two meanings
/// hides a dead one.
enum DeadCode {
    /// Others call or name these: NIO's handlers, Codable, ArgumentParser, the runtime.
    static let expectedByLibraries: Set<String> = [
        "InboundIn", "InboundOut", "OutboundIn", "OutboundOut", "channelActive", "channelInactive",
        "channelRead", "channelReadComplete", "channelWritabilityChanged", "decodeLast",
        "didTerminate", "errorCaught", "handlerAdded", "handlerRemoved", "produceMore",
        "unownedExecutor", "userInboundEventTriggered", "validate",
    ]

    /// What other packages import; its public declarations are used there.
    static let exported: Set<String> = ["BylineClient", "Redux"]

    /// A name, and where it is declared.
    typealias Found = (name: String, file: SourceFile, line: Int)

    /// Everything in the sources that seems dead, those that are allowed to among them.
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

    /// What the names in some files are used for.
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

    /// Tools for tests, and the tests.
    private static func isTool(_ file: SourceFile) -> Bool {
        file.isTest || file.target == "Simulator" || file.target == "simulate"
    }

    /// Whether something else than a name in our code leads there: another package, the linker, a
    /// superclass, or a raw value.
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
    static let deadCode = Rule("what is declared is used") { files in
        DeadCode.names(in: files).filter { !DeadCode.expectedByLibraries.contains($0.name) }.map {
            $0.file.finding(
                $0.line, "nothing uses `\($0.name)`",
                instead: "delete it with its tests, or make it `package` if it is a tool for tests")
        }
    }
}
