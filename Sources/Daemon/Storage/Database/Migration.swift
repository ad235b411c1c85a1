/// One step in the history of a database's schema.
///
/// `scripts/release/freeze` compiles this file and the two lists of migrations on their own to
/// record them, so those three files import no other module.
struct Migration: Equatable, Codable {
    /// The name under which the database records the applied migration.
    let name: String
    let sql: String
}
