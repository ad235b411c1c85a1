internal import Foundation
internal import GRDB
internal import NewsroomValues
internal import Replication

/// Checked access to the values of one row. GRDB's subscripts trap if a value has an unexpected
/// type. These methods throw `StorageError.damaged` with the table and column instead.
struct CheckedRow {
    let row: Row
    let table: String
    let path: String

    func bytes(_ column: String) throws(StorageError) -> [UInt8] {
        guard let data: Data = value(column) else { throw damage(column) }
        return Array(data)
    }

    func bytes32(_ column: String) throws(StorageError) -> Bytes32 {
        guard let bytes = Bytes32(try bytes(column)) else { throw damage(column) }
        return bytes
    }

    func newsroom(_ column: String) throws(StorageError) -> NewsroomID {
        guard let newsroom = NewsroomID(try bytes(column)) else { throw damage(column) }
        return newsroom
    }

    /// Returns an integer, which must be in the range of `Number`.
    func number<Number: FixedWidthInteger>(
        _ column: String, as type: Number.Type = Number.self
    ) throws(StorageError) -> Number {
        guard let stored: Int64 = value(column), let number = Number(exactly: stored) else {
            throw damage(column)
        }
        return number
    }

    func stamp(_ column: String) throws(StorageError) -> LamportStamp {
        LamportStamp(clamping: try number(column))
    }

    func string(_ column: String) throws(StorageError) -> String {
        guard let string: String = value(column) else { throw damage(column) }
        return string
    }

    func optionalString(_ column: String) throws(StorageError) -> String? {
        isNull(column) ? nil : try string(column)
    }

    func article(_ column: String) throws(StorageError) -> ArticleID {
        let bytes = try bytes(column)
        guard let string = String(validating: bytes, as: UTF8.self),
            let article = try? ArticleID(string)
        else { throw damage(column) }
        return article
    }

    func isNull(_ column: String) -> Bool {
        cell(column).isNull
    }

    func time(_ column: String) throws(StorageError) -> WallTime? {
        guard !isNull(column) else { return nil }
        return WallTime(millisecondsSinceEpoch: try number(column))
    }

    /// Returns the claim id in the columns `lamport` and `member`.
    func claimID() throws(StorageError) -> StampID {
        StampID(lamport: try stamp("lamport"), member: MemberID(try bytes32("member")))
    }

    /// Runs `decode`, and reports any error as damage to `column`. `thing` names the value in the
    /// message.
    func decoding<Value>(
        _ column: String, of thing: String, _ decode: () throws -> Value
    ) throws(StorageError) -> Value {
        do {
            return try decode()
        } catch {
            throw damage(column, "\(thing): \(error)")
        }
    }

    /// Returns the error for an invalid value in `column`.
    func damage(_ column: String, _ cause: String? = nil) -> StorageError {
        let reason = "the column `\(column)` of a row of `\(table)` is invalid"
        return .damaged(path: path, reason: cause.map { "\(reason) (\($0))" } ?? reason)
    }

    private func value<Value: DatabaseValueConvertible>(_ column: String) -> Value? {
        Value.fromDatabaseValue(cell(column))
    }

    /// Returns null for a column that is missing from a damaged schema, where GRDB would trap.
    private func cell(_ column: String) -> DatabaseValue {
        row.hasColumn(column) ? row[column] : .null
    }
}
