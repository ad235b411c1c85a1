import Foundation
import TestSupport
import Testing

@testable import Transport

/// Tests unsolicited membership reports against a snooping bridge that never sends a query.
@Suite(.timed, .needsNetworkNamespaces)
struct MembershipReportTests {
    @Test(arguments: [false, true])
    func `repeating the IGMP or MLD report makes a switch forward a dropped group again`(
        isIPv6: Bool
    ) async throws {
        try await NetworkNamespace.pair { machine, bridge in
            try bridge.ip("link add br0 up type bridge mcast_snooping 1")
            try bridge.ip("link set br0 type bridge mcast_membership_interval 200")
            try bridge.ip("link set lan0 master br0 up")
            try machine.sysctl("net.ipv6.conf.lan0.accept_dad=0")
            try machine.ip("address add 10.77.0.1/24 dev lan0")
            try machine.ip("link set lan0 up")
            let socket = try machine.run {
                let path = MulticastPath(
                    interface: "lan0", index: if_nametoindex("lan0"),
                    family: isIPv6 ? .ipv6 : .ipv4(source: "10.77.0.1"))
                return try MulticastSocket(path: path, port: TransportConfiguration.usualPort)
            }
            let group = isIPv6 ? TransportConfiguration.ipv6Group : TransportConfiguration.ipv4Group
            func isForwarded() throws -> Bool {
                try bridge.run { try Command.run("bridge", "mdb", "show") }.contains(group)
            }
            try await eventually("the switch learns the group") { try isForwarded() }
            try await eventually("the switch prunes the group") { try !isForwarded() }
            try bridge.ip("link set br0 type bridge mcast_membership_interval 26000")
            try socket.repeatMembershipReport()
            try await eventually("the switch learns the group again") { try isForwarded() }
            withExtendedLifetime(socket) {}
        }
    }
}
