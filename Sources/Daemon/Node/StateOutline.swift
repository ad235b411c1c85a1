internal import Newsroom
internal import Replication

/// What the node reads after every action. Reading each value from the store would copy a layer of
/// the state each time.
struct StateOutline {
    let rosterDigest: Bytes32
    let members: [MemberID]
    let instance: Instance
    let newsroomKey: NewsroomKey?
    let peersHere: Int
    let beaconDue: Moment

    init(_ peers: PeerLayer) {
        rosterDigest = peers.membership.facts.rosterDigest
        members = peers.membership.facts.roster.orderedIDs
        instance = peers.membership.node.instance
        newsroomKey = peers.membership.keyring.newsroomKey
        peersHere = peers.peersHere
        beaconDue = peers.beaconDue
    }
}
