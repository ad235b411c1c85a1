internal import BylineClient

/// The local daemon's answers at one moment. Apart from the status and the presence, an answer is
/// empty or nil if its request failed.
struct DaemonView {
    var status: Status
    var presence: [Presence] = []
    var members: [Member] = []
    var links: [MemberLinks] = []
    var folders: [FolderReport] = []
    var peers: [ConfiguredPeer]?
    var settings: [Setting] = []
    var seats: SeatList?

    func links(of member: String) -> MemberLinks? { links.first { $0.holder.member == member } }

    /// Returns how `listener` hears `speaker`, if it has reported that.
    func path(from speaker: String, to listener: String) -> MemberPath? {
        links(of: listener)?.hears?.first { $0.member == speaker }
    }

    func isHere(_ member: String) -> Bool {
        presence.contains { $0.member == member && $0.state == .here }
    }

    /// Returns whether a colleague on this LAN hears the member by multicast.
    func isHeardNearby(_ member: String) -> Bool {
        links(of: status.identity.member)?.hears?.contains {
            $0.via == .multicast && path(from: member, to: $0.member)?.via == .multicast
        } ?? false
    }
}
