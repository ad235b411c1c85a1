internal import BylineClient

extension IgnorePattern {
    /// Reads a pattern from which the prefixes, such as `!`, have been removed.
    init(_ text: String, ignoresCase: Bool) {
        let normal = text.normalFormC
        var rest = Self.scalars(of: normal, ignoringCase: ignoresCase)[...]
        guard !rest.isEmpty else {
            self = .unknown
            return
        }
        self.init(isAnchored: rest.first == "/", isDoubtful: !normal.utf8.elementsEqual(text.utf8))
        if rest.last == "/" { rest += ["*", "*"] }
        if isAnchored {
            rest.removeFirst()
        } else if rest.starts(with: "**/".unicodeScalars) {
            rest.removeFirst(3)
        }
        let isASCII = normal.unicodeScalars.allSatisfy(\.isASCII)
        while let next = rest.popFirst() {
            switch next {
            case "*":
                let more = rest.prefix { $0 == "*" }.count
                rest.removeFirst(more)
                add(more > 1 ? nil : [.anythingInName, .anything][more])
            case "?": add(isASCII ? .scalar(["/"..."/"], isNegated: true) : nil)
            case "[", "{":
                let piece = next == "[" ? Self.brackets(&rest) : Self.braces(&rest)
                if piece == nil { rest = [] }
                add(isASCII ? piece : nil)
            case "\\": if let escaped = rest.popFirst() { add(literal: escaped) } else { add(nil) }
            default: add(literal: next)
            }
        }
    }

    /// Returns the scalars of a text in normal form C. Syncthing lowers their case one by one.
    static func scalars(of text: String, ignoringCase: Bool) -> Scalars {
        guard ignoringCase else { return Array(text.unicodeScalars) }
        return text.unicodeScalars.map { scalar in
            guard scalar.isASCII else {
                return scalar.properties.lowercaseMapping.unicodeScalars.first ?? scalar
            }
            return ("A"..."Z").contains(scalar) ? Unicode.Scalar(UInt8(scalar.value) + 32) : scalar
        }
    }

    /// Appends a piece, or `**` for a doubtful one, which is nil.
    mutating func add(_ piece: Piece?) {
        pieces.append(piece ?? .anything)
        isDoubtful = isDoubtful || piece == nil
    }

    private mutating func add(literal: Unicode.Scalar) {
        guard case .texts(var texts)? = pieces.last, texts.count == 1 else {
            return add(.texts([[literal]]))
        }
        pieces.removeLast()
        texts[0].append(literal)
        add(.texts(texts))
    }

    /// Reads one range, or a list without hyphens, up to the closing bracket.
    private static func brackets(_ rest: inout ArraySlice<Unicode.Scalar>) -> Piece? {
        guard var listed = take(upTo: "]", from: &rest), !listed.contains("\\") else { return nil }
        let isNegated = listed.first == "!"
        if isNegated { listed.removeFirst() }
        if listed.count == 3, listed[1] == "-", listed[0] <= listed[2] {
            return .scalar([listed[0]...listed[2]], isNegated: isNegated)
        }
        guard !listed.isEmpty, !listed.contains("-") else { return nil }
        return .scalar(listed.map { $0...$0 }, isNegated: isNegated)
    }

    /// Reads two or more literal texts, up to the closing brace.
    private static func braces(_ rest: inout ArraySlice<Unicode.Scalar>) -> Piece? {
        guard let listed = take(upTo: "}", from: &rest),
            !listed.contains(where: #"*?[]{\"#.unicodeScalars.contains)
        else { return nil }
        let texts = listed.split(separator: ",", omittingEmptySubsequences: false).map(Array.init)
        return texts.count > 1 && !texts.contains([]) ? .texts(texts) : nil
    }

    private static func take(upTo end: Unicode.Scalar, from rest: inout ArraySlice<Unicode.Scalar>)
        -> Scalars?
    {
        guard let index = rest.firstIndex(of: end) else { return nil }
        defer { rest = rest[(index + 1)...] }
        return Array(rest[..<index])
    }
}
