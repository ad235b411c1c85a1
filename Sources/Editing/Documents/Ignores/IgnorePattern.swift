/// One pattern of a sync tool's ignore list, in Syncthing's syntax.
///
/// Syncthing's matcher has faults, and its versions disagree. A form on which they differ is read
/// as `**`, which matches at least as much, and its match then counts only as *possible*.
struct IgnorePattern: Sendable {
    typealias Scalars = [Unicode.Scalar]

    enum Match { case none, possible, certain }

    /// A path, in the form in which patterns compare it. It consists of scalars, because Swift's
    /// characters would combine an accent with the slash before it.
    struct Subject {
        let scalars: Scalars
        let isASCII: Bool
        /// The positions at which a name begins.
        let names: [Int]

        init(_ scalars: Scalars) {
            self.scalars = scalars
            isASCII = scalars.allSatisfy(\.isASCII)
            names = [0] + scalars.indices.filter { scalars[$0] == "/" }.map { $0 + 1 }
        }

        fileprivate func endsName(at position: Int) -> Bool {
            position == scalars.count || scalars[position] == "/"
        }

        fileprivate func has(_ text: Scalars, at position: Int) -> Bool {
            position >= 0 && position + text.count <= scalars.count
                && text.indices.allSatisfy { text[$0] == scalars[position + $0] }
        }
    }

    enum Piece: Equatable {
        /// One of these literal texts: a single one, or the alternatives in braces.
        case texts([Scalars])
        /// `?` or brackets: one scalar that is in one of the ranges or, if negated, in none.
        case scalar([ClosedRange<Unicode.Scalar>], isNegated: Bool)
        /// `*`
        case anythingInName
        /// `**`
        case anything
    }

    var pieces: [Piece] = []
    /// Whether a match must begin at the start of the path, and not at any name.
    var isAnchored = false
    /// Whether a match is only possible.
    var isDoubtful = false

    /// A pattern that may match every path.
    static let unknown = IgnorePattern(pieces: [.anything], isDoubtful: true)

    /// Returns whether the pattern matches a path or one of its directories.
    ///
    /// It advances the set of reachable positions piece by piece, so the time is at most the
    /// product of the two lengths.
    ///
    /// - Parameter positions: scratch space, so that a long listing allocates little.
    func match(_ path: Subject, _ positions: inout ([Int], [Int])) -> Match {
        positions.0.removeAll(keepingCapacity: true)
        positions.0 += path.names.prefix(isAnchored ? 1 : .max)
        var isDoubtful = isDoubtful
        for var piece in pieces where !positions.0.isEmpty {
            // Syncthing counts some of these in bytes.
            if case .scalar = piece, !path.isASCII {
                piece = .anything
                isDoubtful = true
            }
            positions.1.removeAll(keepingCapacity: true)
            piece.advance(from: positions.0, in: path, to: &positions.1)
            swap(&positions.0, &positions.1)
        }
        if positions.0.contains(where: path.endsName) { return isDoubtful ? .possible : .certain }
        return overlaps(path) ? .possible : .none
    }

    /// Syncthing lets the texts around a single `**` overlap, so `/a/**/b` may match `a/b`.
    private func overlaps(_ path: Subject) -> Bool {
        guard pieces.count == 3, pieces[1] == .anything, case .texts(let starts) = pieces[0],
            case .texts(let ends) = pieces[2]
        else { return false }
        return starts.contains { start in
            path.has(start, at: 0)
                && (start.count...path.scalars.count).contains { position in
                    path.endsName(at: position)
                        && ends.contains { path.has($0, at: position - $0.count) }
                }
        }
    }
}

extension IgnorePattern.Piece {
    /// Collects the positions after this piece. Both lists ascend, and have no repetitions.
    fileprivate func advance(
        from starts: [Int], in path: IgnorePattern.Subject, to ends: inout [Int]
    ) {
        switch self {
        case .texts(let texts):
            for text in texts {
                for start in starts where path.has(text, at: start) {
                    ends.append(start + text.count)
                }
            }
            if texts.count > 1 { ends = Set(ends).sorted() }
        case .scalar(let ranges, let isNegated):
            for start in starts where start < path.scalars.count {
                let isListed = ranges.contains { $0.contains(path.scalars[start]) }
                if isListed != isNegated { ends.append(start + 1) }
            }
        case .anythingInName:
            for start in starts where start > ends.last ?? -1 {
                var end = start
                while !path.endsName(at: end) { end += 1 }
                ends += start...end
            }
        case .anything: ends += starts[0]...path.scalars.count
        }
    }
}
