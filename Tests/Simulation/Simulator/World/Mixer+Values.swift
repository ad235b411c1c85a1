internal import Replication

extension Mixer {
    /// Mixes in any value by its contents. The names of types, modules and properties do not count,
    /// so the hash survives a refactoring. The names of enum cases do.
    package mutating func mix(contentsOf value: Any) {
        // A comparison of types is much faster than a cast that fails.
        let kind = type(of: value)
        if kind == [UInt8].self, let bytes = value as? [UInt8] { return mix(bytes) }
        if kind == Bytes32.self, let bytes = value as? Bytes32 { return mix(bytes) }
        if kind == UInt64.self, let word = value as? UInt64 { return mix(word) }
        if kind == Int64.self, let word = value as? Int64 { return mix(word) }
        let mirror = Mirror(reflecting: value)
        mix(mirror.children.count)
        switch mirror.displayStyle {
        case .set, .dictionary:
            mix(mirror.children.reduce(0) { $0 &+ Mixer.hash(of: $1.value) })
        case .enum, nil:
            mix(Array((mirror.children.first?.label ?? "\(value)").utf8))
            fallthrough
        default:
            for child in mirror.children { mix(contentsOf: child.value) }
        }
    }

    private static func hash(of value: Any) -> UInt64 {
        var mixer = Mixer()
        mixer.mix(contentsOf: value)
        return mixer.value
    }
}
