internal import Replication

extension Claim {
    /// Whether its holder has reported unsaved changes.
    public var isUnsaved: Bool { changes?.state.isUnsaved == true }

    /// Returns the hand-over for a member's claim that follows this one; nil if there is nothing to
    /// report.
    func nextHandover(to successor: MemberID) -> Handover? {
        let handover = Handover(endOf: self)
        guard handover.note == nil else { return handover }
        // A note is for the next person, whatever agents have held the article in between.
        if metadata.agent != nil, !isUnsaved, self.handover?.note != nil { return self.handover }
        guard member != successor else { return nil }
        let isOffered = offer?.member == successor
        // An ordinary release to the first in line is reported only if it has a change report.
        let wasMoved = isHeld || isOffered && (loss != nil || offer?.waitID == nil)
        return wasMoved || isUnsaved || isOffered && handover.changes != nil ? handover : nil
    }
}
