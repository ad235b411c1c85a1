/// The modules that each target may import. It keeps the direction of the dependencies even if
/// somebody adds one to Package.swift.
enum Arrows {
    /// The pure modules: these import what is listed below, and no library.
    static let pure: Set<String> = ["Redux", "Replication", "Vocabulary", "Newsroom", "Documents"]

    static let allowed: [String: Set<String>] = [
        "CAvahi": [],
        "CDBus": [],
        "CQREncode": [],
        "QRCodes": ["CQREncode"],
        "CSpawn": [],
        "StandardStreams": [],
        "PrivateFiles": [],
        "Redux": [],
        "Replication": [],
        "Vocabulary": [],
        // Its layers form a chain in Package.swift, so a wrong import among them is a cycle.
        "Newsroom": [
            "NewsroomLocking", "NewsroomLog", "NewsroomMembership", "NewsroomPeers",
            "NewsroomValues", "Redux", "Replication", "Vocabulary",
        ],
        "Wire": ["Newsroom", "Replication"],
        "Discovery": ["CAvahi"],
        "Transport": ["Newsroom", "Replication"],
        "Storage": ["Newsroom", "PrivateFiles", "Replication", "Wire"],
        "BylineClient": ["PrivateFiles"],
        "LocalAPI": ["BylineClient", "PrivateFiles"],
        "Hooks": ["BylineClient", "PrivateFiles"],
        "Notifications": ["BylineClient", "CDBus"],
        "Documents": ["BylineClient", "PrivateFiles"],
        "DocumentIO": ["BylineClient", "Documents", "PrivateFiles"],
        "Folders": ["BylineClient", "DocumentIO", "Documents", "PrivateFiles"],
        "JSONRPC": ["BylineClient"],
        "LanguageServer": ["BylineClient", "DocumentIO", "Documents", "JSONRPC", "PrivateFiles"],
        "Agents": ["BylineClient", "DocumentIO", "Documents", "JSONRPC", "PrivateFiles"],
        "Comparison": [],
        "Logind": ["CDBus"],
        "Simulator": ["Newsroom", "Redux", "Replication", "Wire"],
        "DocumentSimulator": [
            "BylineClient", "Documents", "Newsroom", "NewsroomAPI", "Replication", "Simulator",
        ],
        "simulate": ["DocumentSimulator", "Newsroom", "Simulator", "StandardStreams"],
        "Node": [
            "BylineClient", "Discovery", "Newsroom", "Redux", "Replication", "Storage", "Transport",
            "Wire",
        ],
        "NewsroomAPI": [
            "BylineClient", "Hooks", "LocalAPI", "Newsroom", "Node", "Notifications", "Redux",
            "Replication", "Storage", "Transport", "Wire",
        ],
        "Doctor": [
            "BylineClient", "Discovery", "DocumentIO", "Folders", "Newsroom", "PrivateFiles",
            "Replication",
            "Storage", "Transport", "Wire",
        ],
        "bylined": [
            "BylineClient", "CSpawn", "Discovery", "Doctor", "Hooks", "LocalAPI", "Logind",
            "Newsroom", "NewsroomAPI", "Node", "Notifications", "Redux", "Replication",
            "StandardStreams", "Storage", "Transport", "Wire",
        ],
        // The daemon's core would make each command start a third slower.
        "byline": [
            "Agents", "BylineClient", "Comparison", "DocumentIO", "Documents", "Folders", "JSONRPC",
            "LanguageServer", "QRCodes", "StandardStreams",
            "Vocabulary",
        ],
    ]

    /// The module that a line of code imports.
    static func imported(by line: Substring) -> String? {
        let words = line.split(whereSeparator: \.isWhitespace)
        guard let keyword = words.firstIndex(of: "import"), words.count > keyword + 1,
            words[..<keyword].allSatisfy({ $0.hasPrefix("@") || modifiers.contains(String($0)) })
        else { return nil }
        let kinds: Set<Substring> = [
            "struct", "class", "enum", "protocol", "func", "var", "typealias",
        ]
        let named = words[(keyword + 1)...].first { !kinds.contains($0) }
        return named?.split(separator: ".").first.map(String.init)
    }

    private static let modifiers: Set<String> = [
        "public", "package", "internal", "fileprivate", "private",
    ]
}

extension Rule {
    static let imports = Rule(
        "imports follow the arrows between the targets", in: { $0.isSwift && $0.isSource }
    ) { file, index in
        guard let module = Arrows.imported(by: file.code[index]), let target = file.target else {
            return nil
        }
        guard let allowed = Arrows.allowed[target] else {
            return index > 0
                ? nil
                : file.finding(
                    index, "the target \(target) has no list of allowed imports",
                    instead: "give it a line in Tests/TidyTests/Rules/Arrows.swift")
        }
        if allowed.contains(module) { return nil }
        if file.isPure && module != "Swift" {
            return file.finding(
                index, "\(target) is part of the pure core and imports \(module)",
                instead: "do it outside the core, and pass the result in an action")
        }
        guard Arrows.allowed[module] != nil, module != target else { return nil }
        return file.finding(
            index, "\(target) may not import \(module)",
            instead: "move the code to the module where it belongs, or pass a value or closure")
    }
}
