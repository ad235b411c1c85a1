internal import NIOCore

/// Rate limits for strangers: signature verifications per second for all strangers together, and
/// handshakes per second for each host. Unused allowance carries over for at most one second.
struct StrangerRateLimiter {
    private struct Account {
        private static let burst = TimeAmount.seconds(1)
        private static let each =
            burst.nanoseconds / Int64(TransportLimits.strangersVerifications)

        /// When the cost spent so far will have been paid off.
        private(set) var settled = NIODeadline.uptimeNanoseconds(0)

        func wait(at now: NIODeadline) -> TimeAmount? { settled > now ? settled - now : nil }

        mutating func spend(_ verifications: Int, at now: NIODeadline) {
            settled =
                max(settled, now - Self.burst) + .nanoseconds(Self.each * Int64(verifications))
        }
    }

    private var all = Account()
    private var hosts: [String: Account] = [:]

    /// Returns how long strangers must wait, or nil if they need not wait.
    func wait(at now: NIODeadline) -> TimeAmount? { all.wait(at: now) }

    /// Returns whether `host` has exceeded its limit, in which case its connections are rejected.
    func isOverdrawn(by host: String, at now: NIODeadline) -> Bool {
        hosts[host]?.wait(at: now) != nil
    }

    /// Charges verifications to the shared limit and to `host`.
    mutating func spend(_ verifications: Int, on host: String, at now: NIODeadline) {
        all.spend(verifications, at: now)
        charge(verifications, to: host, at: now)
    }

    /// Charges `host` for a handshake that did not authenticate a member. The shared limit is not
    /// affected.
    mutating func spendHandshake(on host: String, at now: NIODeadline) {
        charge(1, to: host, at: now)
    }

    /// Returns the index of the first host with the lowest cost, so that a flood cannot starve a
    /// joining member.
    func leastCostly(of hosts: [String]) -> Int? {
        let never = NIODeadline.uptimeNanoseconds(0)
        return hosts.indices.min { left, right in
            (self.hosts[hosts[left]]?.settled ?? never, left)
                < (self.hosts[hosts[right]]?.settled ?? never, right)
        }
    }

    private mutating func charge(_ cost: Int, to host: String, at now: NIODeadline) {
        // This many hosts implies an attacker with many addresses, so tracking them is useless.
        if hosts.count >= TransportLimits.chargedHosts, hosts[host] == nil { hosts = [:] }
        hosts[host, default: Account()].spend(cost, at: now)
    }
}
