internal import BylineClient
internal import Newsroom

extension Text {
    /// This daemon's version, as it announces it to its peers.
    static let software = try? Text(
        BylineClient.Version.current, limit: NewsroomLimits.softwareBytes)
}
