import Foundation

/// The entries allowed at the top level, apart from dotfiles. SwiftPM writes Package.resolved.
enum Layout {
    static let topLevel: Set<String> = [
        "Package.swift", "Package.resolved", "Sources", "Tests", "README.md", "scripts", "LICENSE",
    ]

    /// Returns the names that are not allowed at the top level.
    static func strangers(among names: [String]) -> [String] {
        names.filter { !topLevel.contains($0) }
    }
}

extension Rule {
    static let machinePaths = machinePaths(of: [Repository.root.path, NSHomeDirectory()])

    /// Returns a rule that no file mentions one of `directories` or a home directory.
    static func machinePaths(of directories: [String]) -> Rule {
        let homes = ["/ho" + "me/", "/Us" + "ers/", "/ro" + "ot/"]
        // A checkout in `/x` would otherwise forbid every path with that prefix.
        let here = directories.filter { $0.split(separator: "/").count > 1 }
        return Rule("no file contains a machine-specific path", in: { $0.path != "LICENSE" }) {
            file, index in
            let line = file.lines[index]
            let named = homes.first { line.contains($0) } ?? here.first { names($0, in: line) }
            return named.map { path in
                file.finding(
                    index, "`\(path)` is specific to one machine",
                    instead: "derive it from the location of the script or source file")
            }
        }
    }

    /// Whether the line contains the whole path: `a/b-lab` does not match `a/b`.
    private static func names(_ path: String, in line: Substring) -> Bool {
        line.contains(path)
            && line.ranges(of: path).contains { range in
                let next = line[range.upperBound...].first ?? " "
                return !next.isLetter && !next.isNumber && next != "-" && next != "_"
            }
    }
}
