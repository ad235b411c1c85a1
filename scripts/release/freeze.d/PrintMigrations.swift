import Foundation

/// Prints the migrations of both databases as JSON, by the name of the database's file.
@main enum PrintMigrations {
    static func main() throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        let lists = ["byline.sqlite": Schema.migrations, "journal.sqlite": JournalSchema.migrations]
        print(String(decoding: try encoder.encode(lists), as: UTF8.self))
    }
}
