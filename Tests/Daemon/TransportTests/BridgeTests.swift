import Foundation
import SystemPackage
import TestSupport
import Testing

@testable import Transport

/// Tells a bridge to containers from one to the office, in a copy of `/sys/class/net`.
@Suite struct BridgeTests {
    @Test(arguments: [
        ("br0", ["veth0"], true), ("br0", [], true), ("br0", ["veth0", "eth0"], false),
        ("br0", ["bond0"], false), ("br0", ["vlan7"], false), ("veth0", [], false),
    ])
    func `a bridge is internal unless one of its ports leads to hardware`(
        name: String, ports: [String], isInternal: Bool
    ) throws {
        let root = NSTemporaryDirectory() + "byline-interfaces-\(UUID())"
        defer { try? FileManager.default.removeItem(atPath: root) }
        let script = """
            mkdir "$0"; cd "$0"; mkdir -p br0/bridge veth0 eth0/device bond0 vlan7
            ln -s ../eth0 bond0/lower_eth0; ln -s ../bond0 vlan7/lower_bond0
            for port; do ln -s "../$port" "br0/lower_$port"; done
            """
        try Command.run(["sh", "-ec", script, root] + ports)
        #expect(Reach.isBridgeWithoutHardware(name, in: FilePath(root)) == isInternal)
    }
}
