import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

/// The command line converts the times in the daemon's messages to its own time zone.
@Suite(.long, .timeLimit(.minutes(3))) struct LocalTimeCommandTests {
    @Test(arguments: [false, true])
    func `a claim shows the last save in local time`(hasRemark: Bool) async throws {
        let (ada, grace) = try await TestOffice.pair()
        for machine in [ada, grace] { machine.setClock(showing: Sample.noon) }
        await ada.world.advance(by: .seconds(10))
        try await grace.release("mayor") { $0.revision = "42" }
        try await ada.claim("mayor")
        if hasRemark { await ada.unplug() }
        await ada.world.advance(by: .seconds(6))
        let rest = try await ada.claim("mayor").text.components(separatedBy: ". ").dropFirst(2)
        #expect(rest.isEmpty != hasRemark)
        let script = #"TZ=ODD-5:17 exec "$0" claim mayor"#
        let claimed = try await Command([], home: ada.home.state, script: script).result()
        let expected = (["by Grace at 2025-11-23 17:17"] + rest).joined(separator: ". ")
        #expect(claimed.status == 0 && claimed.output.contains(expected), "\(claimed)")
    }
}
