/// A bounded cache of recently inserted or read values. It has two generations, and drops the older
/// one when the younger one is full. Every operation is O(1). An evicted value only has to be
/// computed again.
struct BoundedCache<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private let capacity: Int
    private var young: [Key: Value] = [:]
    private var old: [Key: Value] = [:]

    init(capacity: Int) {
        self.capacity = capacity
    }

    var count: Int { young.count + old.count }

    /// Returns the cached value, if any, and promotes it to the younger generation.
    mutating func value(for key: Key) -> Value? {
        if let value = young[key] { return value }
        guard let value = old.removeValue(forKey: key) else { return nil }
        insert(value, for: key)
        return value
    }

    mutating func insert(_ value: Value, for key: Key) {
        if young.count >= capacity / 2 {
            old = young
            young = [:]
        }
        old[key] = nil
        young[key] = value
    }
}
