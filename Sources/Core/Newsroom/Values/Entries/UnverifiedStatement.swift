public import Replication

/// A statement whose signature has not been verified yet, decoded to decide whether it needs to be.
public enum UnverifiedStatement {
    case entry(NewsroomEntry)
    case beacon(Beacon)
    case ack(Ack)
    /// A fact, by the digest of its content.
    case fact(FactID)
}
