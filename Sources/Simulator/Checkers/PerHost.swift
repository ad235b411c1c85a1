/// What a checker keeps of each host, by its index. It is looked up after every event, so it hashes
/// nothing.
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
