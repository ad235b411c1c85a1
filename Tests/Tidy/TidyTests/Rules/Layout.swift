import Foundation

/// The entries allowed at the top level, apart from dotfiles.
enum Layout {
    static let topLevel: Set<String> = [
        "Package.swift", "Sources", "Tests", "README.md", "scripts", "LICENSE",
    ]

    /// Returns the names that are not allowed at the top level.
    static func strangers(among names: [String]) -> [String] {
        names.filter { !topLevel.contains($0) }
    }
}

extension Rule {
    static let machinePaths = Rule(
        "no file contains a machine-specific path", in: { $0.path != "LICENSE" }
    ) { file, index in
        let homes: [String] = ["/ho" + "me/", "/Us" + "ers/", "/ro" + "ot/"]
        guard let home = homes.first(where: { file.lines[index].contains($0) }) else { return nil }
        return file.finding(
            index, "`\(home)` is specific to one machine",
            instead: "derive it from the location of the script or source file")
    }
}
