public import Newsroom
public import Storage

public protocol RecordStore: Sendable {
    /// Writes the records atomically, in call order, and reports the result.
    func write(
        _ records: [Newsroom.Record],
        completion: @escaping @Sendable (Result<Void, StorageError>) -> Void)
}

extension Repository: RecordStore {}
