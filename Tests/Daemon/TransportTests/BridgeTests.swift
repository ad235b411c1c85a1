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
        let scratch = try Scratch()
        try scratch.sh(
            """
            mkdir -p br0/bridge veth0 eth0/device bond0 vlan7
            ln -s ../eth0 bond0/lower_eth0; ln -s ../bond0 vlan7/lower_bond0
            """)
        for port in ports { try scratch.sh("ln -s ../\(port) br0/lower_\(port)") }
        #expect(Reach.isBridgeWithoutHardware(name, in: scratch.root) == isInternal)
    }
}
