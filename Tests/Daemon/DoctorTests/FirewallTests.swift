import Testing

@testable import Doctor

@Suite struct FirewallTests {
    @Test func `the nft fix covers every input filter chain, except one with an unsafe name`() {
        let ruleset = """
            # table inet old { chain gone { type filter hook input priority 0; } }
            table inet desk {
                chain in { type filter hook input priority filter; policy drop; }
                chain nat { type nat hook input priority 100; }
                chain "$(reboot)" { type filter hook input priority 0; }
                chain out {
                    type filter hook output priority 0;
                }
            }
            table bridge lab { chain in { type filter hook input priority 0; } }
            """
        let firewall = Firewall(chains: Firewall.Chain.all(in: ruleset))
        #expect(firewall.chains.map(\.path) == ["inet desk in", "inet desk out"])
        #expect(
            firewall.opening(9_000) == [
                "sudo nft insert rule inet desk in meta l4proto '{ tcp, udp }' th dport "
                    + "'{ 5353, 7947, 7950-7957, 9000 }' accept",
                "sudo nft insert rule inet desk in meta l4proto igmp accept",
            ])
    }

    @Test func `without a firewall profile, the fix for ufw and firewalld lists the ports`() {
        #expect(
            Firewall(tool: .ufw, isRoot: true).opening(7_950) == [
                "ufw allow 7947/tcp", "ufw allow 7950:7957/tcp", "ufw allow 7947/udp",
                "ufw allow 5353/udp", "ufw allow proto igmp to 224.0.0.0/4",
            ])
        #expect(
            Firewall(tool: .firewalld, isRoot: true).opening(7_947) == [
                "firewall-cmd --permanent --add-protocol=igmp",
                "firewall-cmd --permanent --add-port=7947/tcp --add-port=7950-7957/tcp "
                    + "--add-port=7947/udp --add-port=5353/udp", "firewall-cmd --reload",
            ])
    }
}
