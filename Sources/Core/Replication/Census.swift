/// The number of an instance's live entries at one version, and the sum of their versions.
///
/// Each entry carries its instance's census as of that write, signed by its member. A node that
/// holds that many entries with that sum, and none newer, holds exactly the live entries, so a
/// relay cannot omit any. A hash would be no stronger:
///
/// For a live key, no node holds a later version than the live one. A dead key was dropped by a
/// floor, so its versions are below all live versions. If the counts are equal, each dead key
/// stands in for a missing live one. Any other set of as many entries therefore has a lower sum.
public struct Census: Hashable, Sendable, Codable {
    /// The number of live entries.
    public private(set) var count: UInt64
    /// The sum of their versions, modulo 2^64. An honest instance never comes close to overflowing.
    public private(set) var sum: UInt64

    /// Creates a census. The default is that of an instance without writes.
    public init(count: UInt64 = 0, sum: UInt64 = 0) {
        self.count = count
        self.sum = sum
    }

    mutating func add(_ version: Version) {
        count &+= 1
        sum &+= version.number
    }

    mutating func remove(_ version: Version) {
        count &-= 1
        sum &-= version.number
    }
}
