import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct DoctorFirewalls {
        @Test func `the doctor reports a closed firewall from both sides, and its fix opens it`()
            async throws
        {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"])
                try lab[2].closeFirewall(table: "desktop")
                // A firewalld that was stopped leaves this behind.
                try lab[2].sh("mkdir /run/firewalld")
                try await lab[1].start()
                try await lab[2].awaitFindings("no-daemon", "firewall-here")
                try await lab[2].start()
                let there = try await lab[1].awaitFinding("firewall-colleague")
                #expect(there.machines == ["Grace on host-2"] && there.cause.contains("10.77.0.2"))
                let here = try await lab[2].awaitFinding("firewall-here")
                #expect(here.cause.contains("incoming UDP port 7947"), "\(here)")
                try lab[2].sh(here.commands)
                for host in lab.hosts { try await host.restart() }
                try await lab[1].awaitFindings()
            }
        }

        @Test func `the doctor reports a firewall that blocks only one protocol or direction`()
            async throws
        {
            try await Lab.withNewsroom(of: ["Ada", "Grace", "Linus"]) { lab in
                try lab[2].filter("tcp dport 7947 reject with tcp reset")
                // From outside, that looks like another device at her address.
                let tcp = try await lab[1].awaitFinding("address-conflict")
                #expect(tcp.machines == ["Grace on host-2"] && !tcp.cause.contains("UDP"))
                #expect(tcp.cause.contains("A firewall there"))
                #expect(try await lab[2].awaitFinding("firewall-here").cause.contains("TCP port"))

                try lab[2].filter("udp dport 7947 drop")
                let udp = try await lab[1].awaitFinding("firewall-colleague")
                #expect(udp.cause.contains("UDP port 7947") && !udp.cause.contains("TCP"))

                try lab[2].filter("oif lo accept; th dport 7947 drop", hook: "output")
                let out = try await lab[2].awaitFinding("firewall-here")
                #expect(out.cause.contains("outgoing") && !out.cause.contains("incoming"))
                #expect(out.commands.allSatisfy { $0.contains("inet filter output") })
            }
        }

        @Test func `the doctor warns that a firewall may block guests until one has signed in`()
            async throws
        {
            try await Lab.with(hosts: 2) { lab in
                try lab[1].succeed("init", "The Daily Example", "--name", "Ada")
                try await lab[1].start()
                try lab[1].filter("tcp dport 7958 drop")
                try lab[1].succeed("seats", "enable")
                let link = try lab[1].succeed("seats", "add", "Mia", "--json")
                try lab[1].sh(await lab[1].awaitFindings("(firewall-guests)").findings[0].commands)
                #expect(try Guest(link, on: lab[2]).claim("lead").status == 200)
                try await lab[1].awaitFindings()
            }
        }

        @Test func `a newcomer is told about the inviter's firewall`() async throws {
            try await Lab.with(hosts: 2) { lab in
                try lab[1].succeed("init", "The Daily Example", "--name", "Ada")
                try await lab[1].start("--port", "9000")
                try await lab[1].awaitFindings("(port-outside-profile)")
                try lab[1].filter("tcp dport 9000 drop")
                let found = try await lab[2].awaitFindings("firewall-colleague", "(not-joined)")
                #expect(found.findings[0].cause.contains("10.77.0.1 blocks TCP port 9000"))
                try lab[1].sh(try #require(found.findings[0].commands.last))
                try await lab[2].awaitFindings("(not-joined)")
            }
        }
    }

    @Suite struct DoctorFirewallTools {
        @Test(arguments: [
            ("ufw", "sudo ufw allow Byline"), ("firewalld", "--zone=dmz --add-service=byline"),
        ])
        func `an editor without root gets the commands for her firewall`(
            tool: String, command: String
        ) async throws {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"])
                try lab.run("firewall", "2", tool)
                if tool == "firewalld" {
                    try lab[2].sh(
                        "firewall-cmd --permanent --zone=dmz --add-interface=eth0",
                        "firewall-cmd --reload")
                }
                // The checkout may be closed to other users.
                let programs = ["byline", "bylined"].map { "\(Programs.directory.path)/\($0)" }
                try lab[2].sh(
                    "install -d -m 755 /run/bin", "cp \(programs.joined(separator: " ")) /run/bin",
                    #"chown -R nobody "$BYLINE_HOME""#, #"chmod 755 "$BYLINE_HOME/../..""#)
                lab[2].environment = [
                    "--chdir=/", "PATH=/run/bin:/usr/bin:/bin", "setpriv", "--reuid=nobody",
                    "--regid=nogroup", "--clear-groups",
                ]
                for host in lab.hosts { try await host.start() }
                let here = try await lab[2].awaitFinding("firewall-here")
                #expect(here.commands.first?.hasSuffix(command) == true, "\(here)")
                try await lab[1].awaitFinding("firewall-colleague")
                try lab[2].sh(here.commands)
                for host in lab.hosts { try await host.restart() }
                try await lab[2].awaitFindings()
            }
        }
    }
}

extension Host {
    /// Restarts the daemon, which also clears its record of the last minute's multicast loss.
    fileprivate func restart() async throws {
        try await stop()
        try await start()
    }
}
