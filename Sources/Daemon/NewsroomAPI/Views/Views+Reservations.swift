internal import BylineClient
internal import LocalAPI
internal import Newsroom
internal import Node

/// What the user must know when a reservation does not keep its usual promise.
extension Views {
    /// Returns the warning for a command that has begun or ended a reservation, if no other machine
    /// can tell the colleagues of that after this one is shut down.
    func unheardReservation(after command: Command, _ reply: Reply) -> Wording.UnheardReservation? {
        let change: Wording.UnheardReservation
        switch reply {
        case .held(let claim) where claim.isReserved:
            guard let details = command.claimDetails, details.reserves || details.takesBack else {
                return nil
            }
            change = .begun
        case .released(let claim) where claim.wasReserved:
            if case .give = command { return nil }
            change = .ended
        default: return nil
        }
        return state.peers.isUnheardByColleagues ? change : nil
    }

    /// Returns the error for a command that got no reply.
    func error(_ obstacle: Obstacle, of command: Command) -> APIError {
        guard obstacle == .disk(isDone: true), let article = command.requirements.article,
            let details = command.claimDetails, details.reserves || details.takesBack
        else { return .internal("\(obstacle)") }
        var error = APIError.internal(terminalWording(about: "\(article)").unstoredReservation)
        error.editorText = wording(about: "\(article)").unstoredReservation
        return error
    }
}
