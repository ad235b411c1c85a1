/// The rules of both lock policies, because a newcomer does not know its newsroom's policy yet.
/// This is a class so that a copy of the state copies only a reference.
package final class Rulebook: Hashable, Sendable {
    package static let standard = Rulebook { $0.rules }

    private let advisory: LockRules
    private let quorum: LockRules

    package init(lockRules: (LockPolicy) -> LockRules) {
        advisory = lockRules(.advisory)
        quorum = lockRules(.quorum)
    }

    package static func == (left: Rulebook, right: Rulebook) -> Bool { left === right }

    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }

    func lockRules(of policy: LockPolicy) -> LockRules {
        switch policy {
        case .advisory: advisory
        case .quorum: quorum
        }
    }
}
