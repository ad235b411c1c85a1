import Foundation
import SwiftProtobuf
import TestSupport

/// The meaning of each field and enum number in some `.proto` files, as `protoc` reads them.
struct ProtobufNumbers {
    /// The numbers of one message or enum.
    private struct Numbers {
        var declarations: [Int32: String] = [:]
        var reserved: [ClosedRange<Int32>] = []
    }

    /// By the full name of the message or enum.
    private var types: [String: Numbers] = [:]

    /// Reads every `.proto` file in a directory; throws if there is none.
    init(in directory: URL) throws {
        let names = try FileManager.default.contentsOfDirectory(atPath: directory.path)
            .filter { $0.hasSuffix(".proto") }
        guard !names.isEmpty else {
            throw NotAsExpected(description: "\(directory.path) has no .proto file")
        }
        let output = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID()).pb")
        defer { try? FileManager.default.removeItem(at: output) }
        try Command.run(
            ["protoc", "--proto_path=\(directory.path)", "--descriptor_set_out=\(output.path)"]
                + names)
        let set = try Google_Protobuf_FileDescriptorSet(serializedBytes: Data(contentsOf: output))
        for file in set.file {
            add(file.messageType, file.enumType, in: file.package)
        }
        guard !types.isEmpty else {
            throw NotAsExpected(description: "\(directory.path) declares no message")
        }
    }

    /// A message for each of these numbers that means something else in `current`, or that
    /// `current` leaves free for reuse.
    ///
    /// A renamed field counts as reused, because nothing else tells the two apart.
    func violations(in current: ProtobufNumbers) -> [String] {
        types.flatMap { name, released -> [String] in
            guard let now = current.types[name] else {
                return ["\(name) is gone; restore it, and reserve the numbers that are not needed"]
            }
            let changed = released.declarations.compactMap { number, old -> String? in
                if let new = now.declarations[number] {
                    guard new != old else { return nil }
                    return "\(name) \(number) was `\(old)` and is now `\(new)`; use a new number"
                }
                guard !now.reserved.contains(where: { $0.contains(number) }) else { return nil }
                return "\(name) \(number) was `\(old)` and is gone; add `reserved \(number);`"
            }
            let freed = released.reserved.filter { !Self.covers(now.reserved, $0) }.map {
                "\(name) \($0) is no longer reserved; reserve it again and use a new number"
            }
            return changed + freed
        }.sorted()
    }

    private static func covers(_ ranges: [ClosedRange<Int32>], _ range: ClosedRange<Int32>) -> Bool
    {
        // protoc refuses ranges that overlap each other.
        ranges.filter { $0.overlaps(range) }.reduce(0) { $0 + $1.clamped(to: range).count }
            == range.count
    }

    private mutating func add(
        _ messages: [Google_Protobuf_DescriptorProto],
        _ enums: [Google_Protobuf_EnumDescriptorProto], in scope: String
    ) {
        for message in messages {
            // A message's reserved range excludes its end, and an enum's includes it.
            var numbers = Numbers(reserved: message.reservedRange.map { $0.start...($0.end - 1) })
            for field in message.field {
                let type = field.hasTypeName ? field.typeName : "\(field.type)"
                let label = field.label == .repeated ? "repeated " : ""
                let oneof =
                    field.hasOneofIndex
                    ? " in oneof \(message.oneofDecl[Int(field.oneofIndex)].name)" : ""
                numbers.declarations[field.number] = "\(label)\(type) \(field.name)\(oneof)"
            }
            types["\(scope).\(message.name)"] = numbers
            add(message.nestedType, message.enumType, in: "\(scope).\(message.name)")
        }
        for enumeration in enums {
            types["\(scope).\(enumeration.name)"] = Numbers(
                declarations: Dictionary(enumeration.value.map { ($0.number, $0.name) }) {
                    first, _ in first
                },
                reserved: enumeration.reservedRange.map { $0.start...$0.end })
        }
    }
}
