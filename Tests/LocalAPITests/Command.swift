import BylineClient
import Foundation
import TestSupport

/// Runs the real `byline`; see `Programs`.
extension Command {
    /// Runs `byline` with a home, through a shell, so that a test can pass bytes that are not a
    /// valid Swift string.
    convenience init(
        _ arguments: [String], home: String, input: FileHandle? = nil,
        output: FileHandle? = nil, script: String = #"exec "$0" "$@""#
    ) {
        self.init(
            ["/bin/sh", "-c", script, Command.executable().path] + arguments,
            environment: ["BYLINE_HOME": home, "TZ": "UTC"], input: input, output: output)
    }

    static func run(_ arguments: [String], home: String) async throws -> Outcome {
        try await Command(arguments, home: home).result()
    }

    /// `byline`, or another program of this package.
    static func executable(_ name: String = "byline") -> URL {
        Programs.directory.appendingPathComponent(name)
    }
}

extension Command.Outcome {
    /// Decodes the output as an API value.
    func decoded<Value: Decodable>(_ type: Value.Type) throws -> Value {
        try APICoding.decode(type, from: Data(output.utf8))
    }
}
