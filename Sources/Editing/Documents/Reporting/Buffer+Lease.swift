/// Keeps the lock of an unsaved buffer while its program restarts.
///
/// For example, Ada reloads the window of VS Code, which ends her language server and starts a new
/// one. The old server leaves the lock in a session with a lease, and the new one ends that session
/// once it holds the lock itself. Grace never sees the article as free.
extension Buffer {
    /// Whether an earlier language server may still hold the lock for this buffer.
    enum Lease: Sendable {
        case none, possible
        /// An earlier language server has ended while this buffer had unsaved text.
        case left

        func afterOpening(_ text: BufferText) -> Lease {
            if text.wasLeftUnsaved || self == .left { return .left }
            return text.isRestorable ? .possible : .none
        }
    }

    /// Passes the base and the lock of an unsaved buffer on to the program's next language server.
    mutating func leaveLease() {
        lease = .none
        guard text.isRestorable, isDirty, !isClosed else { return }
        file.emit(.leaveBase(storedBase))
        if file.claim.isHeld { file.emit(.leaseLock(context: context)) }
    }

    /// Ends an earlier language server's session once this buffer holds the lock, or the unsaved
    /// text is gone.
    mutating func endLease() {
        let hasUnsavedText = isDirty && !isClosed
        let isTextGone = lease == .left && !hasUnsavedText
        guard lease != .none, file.claim.isHeld || isTextGone else { return }
        lease = .none
        file.emit(.endLease)
    }
}
