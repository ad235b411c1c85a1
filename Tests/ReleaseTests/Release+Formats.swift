import TestSupport

extension Release {
    /// The releases whose migrations, protobuf numbers and traffic are frozen.
    ///
    /// That is all but d7f7a53, whose formats were replaced. Only its homes must still open.
    static let withFrozenFormats: [Release] = {
        let releases = all.filter { $0.name != "d7f7a53" }
        precondition(!releases.isEmpty, "Tests/Releases has no formats: restore it from git")
        return releases
    }()

    /// The lock policies. A release has homes and traffic for each.
    static let policies = ["advisory", "quorum"]
}
