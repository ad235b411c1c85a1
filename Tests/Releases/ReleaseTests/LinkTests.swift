import Foundation
import TestSupport
import Testing

/// One import can add 40 MB to a program.
@Suite struct LinkTests {
    private static let runtime = [
        "libswift", "libdispatch", "libBlocksRuntime", "libgcc_s", "libstdc++", "libc.", "libm.",
        "ld-linux",
    ]

    @Test(arguments: [
        ("byline", ["FoundationEssentials", "qrencode"]),
        (
            "bylined",
            [
                "Foundation", "FoundationEssentials", "FoundationInternationalization",
                "avahi-client", "avahi-common", "avahi-core", "dbus-1", "qrencode", "sqlite3",
            ]
        ),
    ])
    func `a program links only its known libraries`(program: String, expected: [String]) throws {
        // The shipped programs contain Swift's libraries, so only the test build lists them.
        let build = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
            .deletingLastPathComponent()
        let linked = try Command.run("readelf", "--dynamic", build.appending(path: program).path)
            .matches(of: /NEEDED.*\[(.*)\]/).map(\.1).filter {
                !Self.runtime.contains(where: $0.hasPrefix)
            }
        #expect(linked.map { String($0.dropFirst(3).prefix { $0 != "." }) }.sorted() == expected)
    }
}
