import Foundation
import TestSupport

// Firewalls, a snooping switch, and WireGuard tunnels.
extension Lab {
    /// Whether WireGuard's programs are installed.
    static let hasWireGuard =
        (try? Command.run("sh", "-c", "command -v wg-quick && command -v wireguard-go")) != nil

    /// Whether ufw and firewalld can run in a host. The first call may download them.
    static let hasFirewalls = (try? Command.lab("check", ["firewall", "--install"]).status) == 0

    /// Moves hosts to a second site, whose router has a tunnel to the office's router.
    func moveToSecondSite(_ numbers: Int...) throws {
        try run("site", numbers.map(String.init).joined(separator: ","))
        for number in numbers { self[number].subnet = "10.78.0" }
    }

    /// Moves a host to its editor's home, from where its own tunnel reaches only `hub`.
    func moveHome(_ number: Int, hub: Int) throws {
        try run("home", "\(number)", "\(hub)")
        self[number].subnet = "10.79.0"
    }

    /// The hosts to which the snooping switch forwards a group.
    func hosts(inGroup group: String) throws -> [Int] {
        try run("groups").output.split(separator: "\n").compactMap { line in
            let words = line.split(separator: " ")
            return words.last == group[...] ? Int(words[0]) : nil
        }
    }
}

// The manual's page Networks.md.
extension Host {
    /// Returns the page's only code block that contains `text`.
    static func documentedBlock(with text: String) throws -> String {
        let page = Command.root.appendingPathComponent(
            "Sources/Documentation/administrator/Networks.md")
        let blocks = try Command.text(of: page).components(separatedBy: "```\n").enumerated()
            .filter { !$0.offset.isMultiple(of: 2) && $0.element.contains(text) }
        guard blocks.count == 1 else {
            throw NotAsExpected(description: "Networks.md has \(blocks.count) blocks with \(text)")
        }
        return blocks[0].element
    }

    /// Runs the commands of the page's code block that contains `text`.
    @discardableResult
    func followManual(_ text: String) throws -> String {
        try administer(Self.documentedBlock(with: text))
    }

    /// Runs shell commands, requires success, and returns their output.
    @discardableResult
    func administer(_ commands: String) throws -> String {
        let outcome = try run("bash", "-ec", commands)
        guard outcome.status == 0 else {
            throw NotAsExpected(description: "\(commands) on \(self): \(outcome)")
        }
        return outcome.output
    }
}
