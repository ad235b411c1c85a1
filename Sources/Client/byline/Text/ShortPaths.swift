internal import BylineClient

/// Shortens ids and names so that they can still be told apart. Most tables fit without that, so
/// nothing is computed before it is needed.
final class ShortPaths {
    /// The names that a site gives the text of every story, whose directory then has its title.
    private static let commonNames: Set = [
        "index", "_index", "readme", "main", "article", "content",
    ]

    private let paths: [String]

    /// How many of the paths have each ending.
    private lazy var counts: [Substring: Int] = Set(paths).reduce(into: [:]) { counts, path in
        for ending in Self.endings(of: path) + [path[...]] { counts[ending, default: 0] += 1 }
    }

    private lazy var shortPaths: [String: String] = paths.reduce(into: [:]) { short, path in
        let ending = ending(of: path)
        short[path] = (ending == path ? path : "…/" + ending).withoutControls
    }

    /// The number of leading characters that each short path shares with the most similar one.
    private lazy var shared: [String: Int] = {
        let sorted = shortPaths.values.sorted()
        return zip(sorted, sorted.dropFirst()).reduce(into: [:]) { shared, pair in
            let length = zip(pair.0, pair.1).prefix(while: ==).count
            shared[pair.0] = max(shared[pair.0] ?? 0, length)
            shared[pair.1] = length
        }
    }()

    init(_ paths: [String]) { self.paths = paths }

    /// Returns the file's name and as many directories as it needs, such as "…/sport/lead.md".
    subscript(path: String) -> String { shortPaths[path] ?? path }

    /// Returns the short path without its middle. If the first half is that of another path, the
    /// place where the two differ is shown instead.
    func cut(_ path: String, toCells limit: Int) -> String {
        let short = self[path]
        let surplus = (shared[short] ?? 0) + 2 - limit / 2
        guard short.cells > limit, surplus > 0 else { return short.cutInMiddle(toCells: limit) }
        let start = min(surplus + 1, short.count - limit + 1)
        return ("…" + short.dropFirst(max(1, start))).cutInMiddle(toCells: limit)
    }

    /// Returns a name without its end, unless it needs that end to differ from another.
    func cutAtEnd(_ name: String, toCells limit: Int) -> String {
        shared[name] ?? 0 < limit - 1
            ? name.withoutControls.cut(toCells: limit) : cut(name, toCells: limit)
    }

    /// Returns a path such as "sport/lead.md".
    func ending(of path: String) -> String {
        let endings = Self.endings(of: path)
        let isCommon = endings.first.map { name in
            Self.commonNames.contains(name.prefix { $0 != "." }.lowercased())
        }
        let ending = endings.dropFirst(isCommon == true ? 1 : 0).first { counts[$0] == 1 }
        return ending.map(String.init) ?? path
    }

    /// Returns what follows each slash, the shortest first.
    private static func endings(of path: String) -> [Substring] {
        let bytes = path.utf8
        return bytes.indices.reversed().filter { bytes[$0] == UInt8(ascii: "/") }
            .map { Substring(bytes[bytes.index(after: $0)...]) }.filter { !$0.isEmpty }
    }
}
