import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// openapi.yaml matches the daemon's routing table.
    @Suite struct Routes {
        /// Returns every method and path, parsed by indentation. Omits the board's own routes,
        /// which the socket does not serve.
        private func described() throws -> [String] {
            let file = Command.root.appendingPathComponent("Sources/Daemon/LocalAPI/openapi.yaml")
            let lines = try String(contentsOf: file, encoding: .utf8).components(separatedBy: "\n")
            var path = ""
            var routes: [String] = []
            for line in lines.prefix(while: { $0 != "components:" }) {
                if line.hasPrefix("  /") { path = line.dropFirst(2).dropLast().description }
                let method = line.dropFirst(4).dropLast()
                if ["get", "post", "delete"].contains(method), line.hasPrefix("    ") {
                    routes.append("\(method.uppercased()) \(path)")
                }
            }
            let own = [
                "GET /", "GET /{file}", "GET /languages/{catalogue}", "POST /v1/board/token",
            ]
            return routes.filter { !own.contains($0) }
        }

        /// Returns every method and path that a daemon serves on its socket.
        static func table(of host: Host) throws -> [String] {
            let script = "curl -s --unix-socket $BYLINE_HOME/byline.sock http://localhost/v1/x"
            let answer = try host.run("bash", "-c", script).output
            let known = answer.components(separatedBy: "the routes are ").last?
                .components(separatedBy: "\"").first
            return try #require(known).components(separatedBy: ", ")
        }

        @Test("openapi.yaml has the daemon's routes and no others")
        func table() async throws {
            try await Lab.withNewsroom(of: ["Ada"]) { lab in
                let table = try Self.table(of: lab[1])
                #expect(table.count > 10)
                #expect(try described().sorted() == table.sorted())
            }
        }
    }
}
