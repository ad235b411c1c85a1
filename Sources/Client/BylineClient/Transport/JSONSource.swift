internal import FoundationEssentials
internal import Synchronization
internal import Vocabulary

/// The JSON that ``APICoding`` is decoding. An application's values are cut out of it as text,
/// because decoding them would be slow, and would round their numbers.
final class JSONSource: Sendable {
    static let key = CodingUserInfoKey(rawValue: "byline.source")

    /// An array or object on the path to the value that was asked for last.
    private struct Level {
        let key: String
        let elements: [JSONText]
        let members: [(key: String, value: JSONText)]

        init(_ text: JSONText, key: String) {
            self.key = key
            elements = text.elements
            members = text.members
        }

        subscript(key: any CodingKey) -> JSONText? {
            if let index = key.intValue, elements.indices.contains(index) { return elements[index] }
            return members.first { $0.key == key.stringValue }?.value
        }
    }

    private let data: Data
    /// A decoder asks for one element after another, so their array is split only once.
    private let levels = Mutex<[Level]>([])

    init(_ data: Data) { self.data = data }

    /// Returns the value that a decoder is at; nil if it is not ``APICoding``'s, or if its input is
    /// not valid JSON in UTF-8.
    static func text(at decoder: any Decoder) -> JSONText? {
        guard let key, let source = decoder.userInfo[key] as? JSONSource else { return nil }
        return source.text(at: decoder.codingPath)
    }

    private func text(at path: [any CodingKey]) -> JSONText? {
        guard let last = path.last else { return try? JSONText(checking: data) }
        return levels.withLock { levels in
            if levels.isEmpty {
                levels = [Level((try? JSONText(checking: data)) ?? .noContent, key: "")]
            }
            let parents = path.dropLast()
            let known = zip(levels.dropFirst(), parents).prefix { $0.key == $1.stringValue }.count
            levels.removeLast(levels.count - 1 - known)
            for key in parents.dropFirst(known) {
                guard let child = levels.last?[key] else { return nil }
                levels.append(Level(child, key: key.stringValue))
            }
            return levels.last?[last]
        }
    }
}
