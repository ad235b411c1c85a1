import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// The bounds that openapi.yaml gives for request bodies, each from both sides.
    @Suite struct Bounds {
        /// A route, a body with `$` in place of one value, the last values within the bound, and
        /// the first ones beyond it.
        private typealias Bound = (path: String, body: String, inside: [String], outside: [String])

        private static func text(_ path: String, _ field: String, bytes: Int) -> Bound {
            let longest = String(repeating: "a", count: bytes)
            // A check refuses the fields of other requests.
            let others = path.hasSuffix("check") ? "" : #","answer":"decline","member":"Nobody""#
            return (path, #"{"\#(field)":"$"\#(others)}"#, [longest], [longest + "a"])
        }

        private static let key = String(repeating: "a", count: 64)
        private static let numbers: [Bound] = [
            ("locks/a/wait", #"{"seconds":$}"#, ["0", "31622400"], ["-1", "31622401"]),
            ("locks/a/ask", #"{"seconds":$}"#, ["1", "86400"], ["0", "86401", "1.5"]),
            (
                "locks/a/answer", #"{"answer":"later","seconds":$}"#, ["1", "86400"],
                ["0", "86401"]
            ),
            (
                "locks/a/check", #"{"token":$}"#, ["0", "9007199254740991"],
                ["-1", "9007199254740992"]
            ),
            (
                "locks/a/check", #"{"claim":"$-\#(key)"}"#, ["9007199254740991"],
                ["+1", "10000000000000000"]
            ),
            ("notices/seen", #"{"notices":["$-\#(key)"]}"#, ["1"], ["+1", "10000000000000000"]),
            ("invites", #"{"expiresSeconds":$}"#, ["1", "31536000"], ["0", "31536001"]),
            ("locks/b/claim", #"{"above":$}"#, ["0"], ["-1", "9007199254740992"]),
            ("invites", #"{"uses":$}"#, ["1", "1024"], ["0", "1025"]),
        ]
        private static let texts: [Bound] =
            ["claim", "wait"].flatMap { verb in
                [("desk", 64), ("title", 256), ("note", 256), ("agent", 64), ("revision", 128)]
                    .map { text("locks/a/\(verb)", $0, bytes: $1) }
            }
            + [("note", 256), ("agent", 64), ("revision", 128), ("reason", 256)]
            .map { text("locks/a/take", $0, bytes: $1) } + [
                text("locks/a/release", "revision", bytes: 128),
                text("locks/a/check", "revision", bytes: 128),
                text("locks/a/ask", "message", bytes: 256),
                text("locks/a/answer", "message", bytes: 256),
                text("members/rename", "editor", bytes: 128),
                text("members/rename", "device", bytes: 128),
                text("actions", "type", bytes: 128),
            ]

        @Test("a value at its bound is accepted, and the next one is refused with 400")
        func bounds() async throws {
            try await Lab.withNewsroom(of: ["Ada"]) { lab in
                for bound in Self.numbers + Self.texts {
                    for value in bound.inside + bound.outside {
                        let body = bound.body.replacing("$", with: value)
                        let answer = try lab[1].run(
                            "curl", "--silent", "--write-out", " %{http_code}", "--unix-socket",
                            lab[1].home.path + "/byline.sock", "--data", body,
                            "http://localhost/v1/\(bound.path)")
                        #expect(
                            (answer.lastWord == "400") == bound.outside.contains(value)
                                && answer.status == 0, "\(bound.path) \(body): \(answer)")
                    }
                }
            }
        }
    }
}
