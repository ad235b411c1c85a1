/// A checker's state for each host, by host index. It is read after every event, so it uses an
/// array instead of hashing.
struct PerHost<Value> {
    private var values: [Value?] = []

    subscript(index: Int) -> Value? {
        get { index < values.count ? values[index] : nil }
        _modify {
            while values.count <= index { values.append(nil) }
            yield &values[index]
        }
    }

    subscript(index: Int, default empty: Value) -> Value {
        get { self[index] ?? empty }
        set { self[index] = newValue }
    }
}
