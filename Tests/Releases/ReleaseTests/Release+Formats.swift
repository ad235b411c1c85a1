import Foundation
import TestSupport

extension Release {
    static let withMigrations = Release.having("migrations.json")
    static let withProtobuf = Release.having("byline.proto")
    static let withTraffic = Release.having("traffic-advisory.tar.xz")

    /// The lock policies. Homes and traffic are frozen for each.
    static let policies = ["advisory", "quorum"]

    /// Stops the tests if no release has the file, because a test over no releases would pass.
    private static func having(_ file: String) -> [Release] {
        let releases = all.filter {
            FileManager.default.fileExists(atPath: $0.directory.appendingPathComponent(file).path)
        }
        precondition(!releases.isEmpty, "Tests/Releases has no \(file): restore it from git")
        return releases
    }
}
