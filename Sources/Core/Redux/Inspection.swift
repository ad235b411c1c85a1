/// A human-readable view of any value, as either text or named parts.
public enum Inspection {
    /// A value without parts, such as a number, a name, nil or a list of these.
    case text(String)
    /// The fields of a structure, the elements of a collection, or the associated values of an enum
    /// case. The title is the case's name.
    case parts(title: String, [(name: String, value: Any)])

    /// Inspects `value` one level deep.
    public init(of value: Any) {
        let mirror = Mirror(reflecting: value)
        switch mirror.displayStyle {
        case .optional:
            self = mirror.children.first.map { Inspection(of: $0.value) } ?? .text("nil")
        case .dictionary:
            let pairs = mirror.children.map { Mirror(reflecting: $0.value).children.map(\.value) }
            self = .parts(
                title: "",
                pairs.map { (name: "[\(Inspection(of: $0[0]).line)]", value: $0[1]) }
                    .sorted { $0.name < $1.name })
        case .set:
            let elements = mirror.children.map { Inspection(of: $0.value).line }.sorted()
            self = .text("[\(elements.joined(separator: ", "))]")
        case .collection:
            if let bytes = value as? [UInt8], !bytes.isEmpty {
                self = .text(bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined())
            } else {
                self = Inspection.list(mirror.children.map(\.value))
            }
        case .enum:
            guard let payload = mirror.children.first, let title = payload.label else {
                self = .text("\(value)")
                return
            }
            if case .parts(title: "", let parts) = Inspection(of: payload.value) {
                self = .parts(title: title, parts)
            } else {
                self = .parts(title: title, [("0", payload.value)])
            }
        case .struct, .class, .tuple:
            let fields = Inspection.fields(value)
            if value is any CustomStringConvertible || fields.isEmpty {
                self = .text("\(value)")
            } else if fields.count == 1 {
                // Show a single-field wrapper, such as an id or a quantity, as the value that it
                // wraps.
                self = Inspection(of: fields[0].value)
            } else {
                self = .parts(title: "", fields)
            }
        default: self = .text("\(value)")
        }
    }

    private static func fields(_ value: Any) -> [(name: String, value: Any)] {
        Mirror(reflecting: value).children.enumerated().map { index, child in
            let label = child.label.flatMap { $0.hasPrefix(".") ? nil : $0 }
            return (label ?? "\(index)", child.value)
        }
    }

    private static func list(_ elements: [Any]) -> Inspection {
        if let first = elements.first, case .parts = Inspection(of: first) {
            return .parts(
                title: "", elements.enumerated().map { (name: "[\($0)]", value: $1) })
        }
        return .text("[\(elements.map { Inspection(of: $0).line }.joined(separator: ", "))]")
    }

    /// The whole value on one line, omitting parts that are nil.
    public var line: String {
        switch self {
        case .text(let text): return text
        case .parts(let title, let parts):
            let said = parts.compactMap { name, value -> String? in
                let line = Inspection(of: value).line
                if line == "nil" { return nil }
                return name.first?.isNumber == true ? line : "\(name): \(line)"
            }
            return "\(title)(\(said.joined(separator: ", ")))"
        }
    }

    // MARK: Changes

    /// A part of a value that has changed.
    public struct Change: Equatable, CustomStringConvertible {
        /// The path to the part, outermost name first.
        public let path: String
        /// The old value on one line, or nil if the part was added.
        public let before: String?
        /// The new value on one line, or nil if the part was removed.
        public let after: String?

        /// `path: before -> after`, with long values truncated.
        public var description: String {
            "\(path): \(Change.cut(before)) -> \(Change.cut(after))"
        }

        private static func cut(_ value: String?) -> String {
            guard let value else { return "nothing" }
            return value.count > longest ? value.prefix(longest) + "..." : value
        }

        /// The length at which a value is truncated, so that two fit on a line of a wide terminal.
        private static let longest = 80
    }

    /// Returns the differences between two values of the same type, down to the smallest changed
    /// parts.
    public static func changes(from old: Any, to new: Any) -> [Change] {
        var changes: [Change] = []
        compare(old, new, at: "", &changes)
        return changes
    }

    private static func compare(_ old: Any, _ new: Any, at path: String, _ changes: inout [Change])
    {
        if let old = old as? any Equatable, old.equals(new) { return }
        let before = Inspection(of: old)
        let after = Inspection(of: new)
        guard case .parts(let title, let parts) = before,
            case .parts(let newTitle, let newParts) = after, title == newTitle
        else {
            let before = before.line
            let after = after.line
            if before != after {
                changes.append(Change(path: path, before: before, after: after))
            }
            return
        }
        let known = Dictionary(newParts, uniquingKeysWith: { first, _ in first })
        for (name, value) in parts {
            let place = join(path, name)
            if let now = known[name] {
                compare(value, now, at: place, &changes)
            } else {
                changes.append(
                    Change(path: place, before: Inspection(of: value).line, after: nil))
            }
        }
        let names = Set(parts.map(\.name))
        for (name, value) in newParts where !names.contains(name) {
            changes.append(
                Change(path: join(path, name), before: nil, after: Inspection(of: value).line))
        }
    }

    private static func join(_ path: String, _ name: String) -> String {
        path.isEmpty || name.hasPrefix("[") ? path + name : "\(path).\(name)"
    }
}

extension Equatable {
    fileprivate func equals(_ other: Any) -> Bool { other as? Self == self }
}
