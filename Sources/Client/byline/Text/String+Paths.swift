/// Shortens paths so that they can still be told apart.
extension String {
    /// The names that a site gives the text of every story, whose directory then has its title.
    private static let commonNames: Set = [
        "index", "_index", "readme", "main", "article", "content",
    ]
    /// The fewest cells in which a part of a directory's name says something.
    private static let narrowestDirectory = 6

    /// The last component of a path.
    var fileName: String { split(separator: "/").last.map(String.init) ?? self }

    /// Returns the file's name, with as many directories as tell it from other paths.
    func shortPath(among others: [String]) -> String {
        let parts = split(separator: "/")
        let isCommon = Self.commonNames.contains(fileName.prefix { $0 != "." }.lowercased())
        let shared = others.filter { $0 != self && $0.hasSuffix(fileName) }.map { other in
            zip(parts.reversed(), other.split(separator: "/").reversed()).prefix(while: ==).count
        }
        let count = Swift.max(isCommon ? 2 : 1, (shared.max() ?? 0) + 1)
        return count < parts.count ? parts.suffix(count).joined(separator: "/") : self
    }

    /// Returns the end of a path in `limit` cells. Whole directories go first, for an ellipsis. If
    /// one of the others would then read the same, it keeps the place where the two differ.
    func pathEnd(inCells limit: Int, among others: [String] = []) -> String {
        guard cells > limit else { return self }
        let slashes = indices.filter { self[$0] == "/" && index(after: $0) < endIndex }
        guard let cut = slashes.first(where: { String(self[$0...]).cells < limit }),
            let last = slashes.last
        else { return fileName.end(inCells: limit) }
        let ending = String(self[cut...])
        let rivals = others.filter { $0 != self && $0.hasSuffix(ending) }
        guard let shared = rivals.map({ zip(self, $0).prefix(while: ==).count }).max() else {
            let room = limit - "…/".cells - ending.cells
            let directory = String(self[..<cut]).fileName
            guard room >= Self.narrowestDirectory else { return "…" + ending }
            let isFirst = cut == slashes.first
            return (isFirst ? "" : "…/") + directory.cut(toCells: isFirst ? room + 2 : room)
                + ending
        }
        let name = String(self[last...])
        let room = limit - "…".cells - name.cells
        guard room >= Self.narrowestDirectory else { return "…" + ending }
        let difference = Swift.min(index(startIndex, offsetBy: shared), last)
        var start = self[..<difference].lastIndex(of: "/") ?? startIndex
        // Some of the room is for what follows the difference.
        while String(self[start..<difference]).cells > room - Self.narrowestDirectory / 2 {
            start = index(after: start)
        }
        return (start == startIndex ? "" : "…") + String(self[start..<last]).cut(toCells: room)
            + name
    }

    private func end(inCells limit: Int) -> String {
        guard cells > limit else { return self }
        var tail = self[...]
        while String(tail).cells >= limit, !tail.isEmpty { tail.removeFirst() }
        return "…" + tail
    }
}
