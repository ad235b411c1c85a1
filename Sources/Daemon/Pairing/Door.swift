package import BylineClient
package import Vocabulary

/// The admin's side of joining by six digits, which follows Bluetooth's numeric comparison. It
/// serves one caller at a time, and ends after one newcomer. See Protocol.md, Pairing.
package struct Door<Link: Hashable & Sendable>: Sendable {
    package enum Action: Hashable, Sendable {
        /// - Parameter nonce: fresh random bytes for this try.
        case connected(Link, LinkKeys, nonce: [UInt8])
        case received(Link, [UInt8])
        case disconnected(Link)
        case typed(Digits)
        case signed(code: Text)
        case tick
        case close
    }

    package enum Effect: Hashable, Sendable {
        case send(PairingFrame, to: Link)
        case hangUp(Link)
        /// The shell answers with `signed`, or with `close`.
        case signInvite
    }

    private enum Step {
        case greeted
        case committed([UInt8])
        case revealed(Digits)
        case accepted
        case confirmed
    }

    private struct Caller {
        let link: Link
        let keys: LinkKeys
        let nonce: [UInt8]
        let since: Duration
        var step = Step.greeted

        var hasCommitted: Bool { if case .greeted = step { false } else { true } }
    }

    private let greeting: Greeting
    private var caller: Caller?
    private var ending: DoorStatus.Stage?
    /// Who asks, or was invited.
    private var newcomer: Party?
    private var failures: [PairingFailure] = []

    package init(_ greeting: Greeting) { self.greeting = greeting }

    package var isOpen: Bool { ending == nil }

    package var status: DoorStatus {
        var status = DoorStatus()
        status.stage = stage
        status.editor = newcomer?.editor.description
        status.device = newcomer?.device.description
        status.failures = failures
        return status
    }

    private var stage: DoorStatus.Stage {
        switch caller?.step {
        case nil, .greeted, .committed: ending ?? .waiting
        case .revealed: .asking
        case .accepted, .confirmed: .accepted
        }
    }

    /// - Parameter now: the time since the door was opened.
    package mutating func reduce(_ action: Action, at now: Duration) -> [Effect] {
        expire(at: now) + apply(action, at: now)
    }

    private mutating func expire(at now: Duration) -> [Effect] {
        if now >= PairingLimits.door { return end(.expired) }
        guard let caller else { return [] }
        let patience = newcomer == nil ? PairingLimits.silence : PairingLimits.link
        return now - caller.since >= patience ? dismiss(.late) : []
    }

    private mutating func apply(_ action: Action, at now: Duration) -> [Effect] {
        switch (action, caller, caller?.step) {
        case (.connected(let link, let keys, let nonce), _, _):
            return greet(Caller(link: link, keys: keys, nonce: nonce, since: now))
        case (.received(let link, let bytes), let current?, _) where link == current.link:
            return receive(try? PairingFrame(bytes), from: current)
        case (.disconnected(let link), let current?, _) where link == current.link:
            return dismiss(.abandoned)
        case (.typed(let typed), let current?, .revealed(let digits)):
            guard typed == digits else { return dismiss(.wrongDigits) }
            caller?.step = .accepted
            return [.send(.accepted, to: current.link)]
        case (.signed(let code), let current?, .confirmed):
            caller = nil
            ending = .invited
            return [.send(.invite(code: code), to: current.link), .hangUp(current.link)]
        case (.close, _, _): return end(.closed)
        default: return []
        }
    }

    /// A caller who has not committed makes way, so that silence cannot keep the door busy.
    private mutating func greet(_ new: Caller) -> [Effect] {
        guard isOpen else { return [.hangUp(new.link)] }
        let greet = Effect.send(.greeting(greeting), to: new.link)
        if caller?.hasCommitted == true { return [greet] + Self.refuse(new.link, .busy) }
        let displaced = dismiss(.busy)
        caller = new
        return displaced + [greet]
    }

    private mutating func receive(_ frame: PairingFrame?, from current: Caller) -> [Effect] {
        switch (current.step, frame) {
        case (.greeted, .commitment(let hash)):
            caller?.step = .committed(hash)
            return [.send(.nonce(current.nonce), to: current.link)]
        case (.committed(let hash), .reveal(let nonce, let party))
        where current.keys.commitment(to: nonce, of: party) == hash:
            newcomer = party
            let digits = current.keys.digits(
                greeting, adminNonce: current.nonce, party, newcomerNonce: nonce)
            caller?.step = .revealed(digits)
            return []
        case (.accepted, .confirmed):
            caller?.step = .confirmed
            return [.signInvite]
        default: return dismiss(.invalid)
        }
    }

    /// Every commitment counts as a try. The caller knows the digits before she reveals, so an
    /// attacker could otherwise leave until they suit her.
    private mutating func dismiss(_ failure: PairingFailure) -> [Effect] {
        guard let gone = caller.take() else { return [] }
        newcomer = nil
        if gone.hasCommitted, isOpen { failures.append(failure) }
        if failures.count >= PairingLimits.tries { ending = .tooManyTries }
        return Self.refuse(gone.link, failure)
    }

    private mutating func end(_ stage: DoorStatus.Stage) -> [Effect] {
        if isOpen { ending = stage }
        return dismiss(.closed)
    }

    private static func refuse(_ link: Link, _ failure: PairingFailure) -> [Effect] {
        [.send(.refusal(failure), to: link), .hangUp(link)]
    }
}
