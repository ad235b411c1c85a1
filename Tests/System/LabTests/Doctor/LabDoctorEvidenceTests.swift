import Foundation
import TestSupport
import Testing

extension Host {
    /// Starts a program that has a UDP port for itself.
    fileprivate func occupy(udpPort port: Int, in lab: Lab) async throws -> Child {
        let script = """
            import signal, socket
            taken = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
            taken.bind(("::", \(port)))
            signal.pause()
            """
        let program = try Command.start(
            ["scripts/lab", "exec", "\(number)", "/usr/bin/python3", "-c", script], lab: lab.name,
            output: log, errors: log)
        try await eventually("the port is taken") {
            try run("ss", "-uln").output.contains(":\(port)")
        }
        return program
    }

    fileprivate func startAvahi(serving interface: String) throws {
        try sh(
            "printf '[server]\\nallow-interfaces=\(interface)\\n' > /run/avahi.conf",
            "avahi-daemon -D --no-chroot --no-drop-root --no-rlimits --file /run/avahi.conf")
    }

    fileprivate func awaitDiscovery(by backend: String) async throws {
        try await eventually("\(self) uses \(backend) mDNS", within: .seconds(45)) {
            try byline("status", "--json").output.contains("\"discovery\":\"\(backend)\"")
        }
    }
}

extension LabSuite {
    @Suite struct DoctorEvidence {
        @Test(arguments: [7_947, 5_353])
        func `a program that has one of Byline's UDP ports is named`(port: Int) async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                try await lab[1].stop()
                let program = try await lab[1].occupy(udpPort: port, in: lab)
                defer { program.send(SIGKILL) }
                try await lab[1].start()
                let finding = try await lab[1].awaitFinding("port-taken")
                #expect(
                    finding.cause.contains("python3 (process \(program.pid)) has UDP port \(port)"))
                guard port == 5_353 else { return }
                try await eventually("status names the cause") {
                    try lab[1].byline("status").output.contains("has UDP port 5353")
                }
            }
        }

        @Test(arguments: [true, false])
        func `a newcomer finds a daemon whose avahi-daemon hangs or serves only the loopback`(
            hangs: Bool
        ) async throws {
            try await Lab.with(hosts: 2) { lab in
                try lab[1].startAvahi(serving: hangs ? "eth0" : "lo")
                try lab[1].succeed("init", "The Daily Example", "--name", "Ada")
                try await lab[1].start()
                try await lab[1].awaitDiscovery(by: "avahi")
                if hangs { try lab[1].sh("kill -STOP $(cat /run/avahi-daemon/pid)") }
                try await lab[1].awaitDiscovery(by: "embedded")
                let code = try lab[1].succeed("invite").lastWord
                try lab[2].succeed("join", code, "--name", "Grace")
                try lab[1].sh("kill -CONT $(cat /run/avahi-daemon/pid)")
            }
        }

        @Test func `a daemon that must use an avahi-daemon without the LAN says so`() async throws {
            try await Lab.with(hosts: 1) { lab in
                try lab[1].startAvahi(serving: "lo")
                try lab[1].succeed("init", "The Daily Example", "--name", "Ada")
                try lab[1].sh(#"echo 'discovery = "avahi"' > "$BYLINE_HOME/config.toml""#)
                try await lab[1].start()
                try await eventually("status names the cause", within: .seconds(45)) {
                    try lab[1].byline("status").output.contains("restart avahi-daemon")
                }
                try await lab[1].awaitFinding("undiscoverable")
            }
        }

        @Test(arguments: ["10.77.0.102/24", "10.1.0.2/24", "192.168.9.2/24"])
        func `a colleague's second address is no finding`(address: String) async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                try await lab[2].stop()
                try lab[2].sh("ip address add \(address) dev eth0")
                try await lab[2].start()
                try await lab[1].awaitFindings()
            }
        }

        @Test func `a device that has a colleague's address is suspected`() async throws {
            try await Lab.with(hosts: 3) { lab in
                let printer = lab[3]
                lab.setLastHostAside()
                try await lab.found(["Ada", "Grace"])
                for host in lab.hosts { try await host.start() }
                try await lab.meet()
                let linkAddress = try printer.run("cat", "/sys/class/net/eth0/address").lastWord
                try printer.sh("ip address add \(lab[2].address)/24 dev eth0")
                try lab[1].sh(
                    "ip neighbour replace \(lab[2].address) lladdr \(linkAddress) dev eth0")
                try await lab[1].awaitFinding("address-conflict")
            }
        }

        @Test func `a frozen disk is named, and the doctor and the history do not wait for it`()
            async throws
        {
            try await Lab.with(hosts: 1) { lab in
                try lab[1].sh(
                    "truncate -s 400M /run/disk", "mkfs.ext4 -q /run/disk",
                    #"mount -o loop /run/disk "$BYLINE_HOME""#, #"chmod 700 "$BYLINE_HOME""#)
                try lab[1].succeed("init", "The Daily Example", "--name", "Ada")
                // Only the host sees this home's socket.
                try lab[1].launch()
                try await eventually("the daemon answers") { try lab[1].byline("who").status == 0 }
                try lab[1].sh(#"fsfreeze --freeze "$BYLINE_HOME""#)
                defer { try? lab[1].sh(#"fsfreeze --unfreeze "$BYLINE_HOME""#) }
                // The doctor ends even before the daemon has noticed the stall.
                #expect(try lab[1].byline("doctor").output.contains("found."))
                _ = try lab[1].byline("claim", "lead")
                try await eventually("status names the disk", within: .seconds(30)) {
                    try lab[1].byline("status", "--json").output.contains("diskStalled")
                }
                try await lab[1].awaitFinding("disk-stalled")
                let history = try lab[1].byline("history")
                #expect(history.status == 0 || history.errors.contains("disk"), "\(history)")
            }
        }

        @Test func `a read-only home is reported as the disk's fault`() async throws {
            try await Lab.with(hosts: 1) { lab in
                try lab[1].sh(#"mount -t tmpfs -o mode=700 tmpfs "$BYLINE_HOME""#)
                try lab[1].succeed("init", "The Daily Example", "--name", "Ada")
                try lab[1].sh(#"mount -o remount,ro "$BYLINE_HOME""#)
                try await lab[1].awaitFindings("disk-read-only", "no-daemon")
            }
        }
    }
}
