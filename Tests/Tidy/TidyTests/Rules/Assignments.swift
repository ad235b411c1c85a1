extension Rule {
    /// A tuple that one call returns may be taken apart, because that is one assignment.
    static let assignments = Rule("a line has one assignment", in: \.isSwift) { file, index in
        let line = file.code[index]
        guard line.contains(") =") else { return nil }
        let statement = file.code[index...].prefix(2).joined(separator: " ")
        let tuples = /(?:^|[^:]\s|\{)\([^()]+, [^()]+\) =\s+(?:try |await )*\(/
        guard let match = statement.firstMatch(of: tuples),
            statement.distance(from: statement.startIndex, to: match.range.lowerBound) < line.count
        else { return nil }
        return file.finding(
            index, "several values are assigned as a tuple",
            instead: "write one assignment a line, or use `swap`")
    }
}
