internal import BylineClient
internal import Pairing

/// A newcomer's tries at one door, until one shows digits. Her ``Turn`` decides whether she waits.
actor DoorQueue {
    struct Showing: Sendable {
        let visit: DoorVisit
        let digits: Digits
        let door: NearbyDoor
    }

    private let address: String
    private let party: Party
    private let mayWait: Bool
    private let began = ContinuousClock.now
    private var turn = Turn()

    init(at address: String, as party: Party, mayWait: Bool) {
        self.address = address
        self.party = party
        self.mayWait = mayWait
    }

    /// Makes one try. Returns nil if she should try again after a pause.
    func knock() async throws(PairingFailure) -> Showing? {
        var visit: DoorVisit?
        do throws(PairingFailure) {
            let new = try await DoorVisit(to: address, as: party)
            visit = new
            if let key = turn.key, key != new.doorKey { throw PairingFailure.closed }
            let (digits, door) = try await new.begin()
            return Showing(visit: new, digits: digits, door: door)
        } catch {
            visit?.leave()
            var stage = Visitor.Stage.connected
            if let visit { stage = await visit.reached }
            let waits = turn.waits(
                after: error, at: stage, doorKey: visit?.doorKey, now: ContinuousClock.now - began)
            guard mayWait, waits else { throw error }
            return nil
        }
    }
}
