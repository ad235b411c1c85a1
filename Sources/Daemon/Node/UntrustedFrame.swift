internal import Newsroom
internal import Wire

/// A frame received on a link before the peer has authenticated as a member. Anyone may have sent
/// it, so its signatures are verified off the store's thread.
struct UntrustedFrame: Sendable {
    let message: Result<Message, WireError>
    /// An upper bound on the number of signatures that were verified.
    let verifications: Int

    /// Decodes a frame and verifies the facts in it that are not already known.
    init(_ frame: [UInt8], of newsroom: NewsroomID, _ isKnown: (FactID) -> Bool) {
        var codec = MessageCodec(newsroom: newsroom)
        var unknown = 0
        var proofs = 0
        do throws(WireError) {
            let message = try codec.decode(frame, from: .stranger) { statement in
                if case .fact(let id) = statement, isKnown(id) { return true }
                unknown += 1
                return false
            }
            if case .hello(let hello) = message, hello.proof != nil { proofs = 1 }
            self.message = .success(message)
        } catch {
            if error == .badSignature { proofs = 1 }
            message = .failure(error)
        }
        verifications = unknown * WireLimits.signaturesPerFact + proofs
    }
}
