import Foundation
import TestSupport
import Testing

extension LabSuite.SystemService {
    private static let watcher = "byline-always-on-folders.service"
    private static let dropIns = "/etc/systemd/system/\(watcher).d"
    /// More than fit into a watcher's report.
    private static let articleCount = 250

    @Test func `a guest of the packaged always-on member sees every article`() async throws {
        try await Machine.with { machine in
            try prepareNewsroom(on: machine)
            try refuseUnreadableFolder(on: machine)
            let guest = try GatewayGuest(signingInWith: followManual(on: machine), on: machine)
            try await guest.sees(Self.articleCount, in: "Articles")
            try await eventually("her host protects the folder") {
                try guest.hostProtection().state == "protected"
            }
            try await addMissingFolder(on: machine, for: guest)
            try await followShare(on: machine, for: guest)
            try await superviseWatcher(on: machine, for: guest)
        }
    }

    /// Ada works in /srv/Articles, which the always-on member can read only through a group.
    private func prepareNewsroom(on machine: Machine) throws {
        try machine.installPackage()
        try machine.administer(
            """
            ip link add eth0 type veth peer name eth1
            ip address add 10.77.0.1/24 dev eth0; ip link set eth0 up; ip link set eth1 up
            groupadd desk
            useradd --create-home --shell /bin/bash --groups desk ada
            loginctl enable-linger ada
            install -d -g desk -m 2770 /srv/Articles
            """)
        try machine.succeed(
            "login", "ada",
            """
            set -e; byline init Gazette --name Ada; byline daemon start
            touch /srv/Articles/story-{1..\(Self.articleCount)}.md
            byline folder add /srv/Articles --share
            """)
        let code = try machine.login("ada", "byline invite").lastWord
        try machine.administer("echo \(code) | \(Self.install); usermod -aG desk _byline")
    }

    private func refuseUnreadableFolder(on machine: Machine) throws {
        let refused = try machine.attempt(
            "mkdir -m 700 /srv/Payroll; byline folder add /srv/Payroll --share")
        #expect(refused.status != 0, "\(refused)")
        for word in ["_byline", "/srv/Payroll"] { #expect(refused.errors.contains(word)) }
        let remains = try machine.attempt(
            "ls /srv/Payroll/.byline /var/lib/byline/folders.json \(Self.dropIns)/folders.conf")
        #expect(remains.output == "")
    }

    /// Runs the commands under "Add a guest", and returns their output on the host.
    private func followManual(on machine: Machine) throws -> String {
        let page = "Sources/Documentation/administrator/Seats.md"
        var code = ""
        var output = ""
        for line in try Machine.commands(under: "Add a guest", in: page) {
            let match = try #require(line.wholeMatch(of: /(ada|spare)\$ +(.+)/))
            if match.1 == "ada" {
                code = try machine.login("ada", String(match.2)).lastWord
            } else {
                // The shell is root's already, and the machine may have no sudo.
                output += try machine.administer(
                    #"sudo() { "$@"; }; exec <<<'\#(code)'; \#(match.2)"#)
            }
        }
        return output
    }

    /// The folder is in a home, and its path has characters that are special in a unit file.
    private func addMissingFolder(on machine: Machine, for guest: GatewayGuest) async throws {
        let path = #"~ada/'100%h "new": a\b'"#
        try machine.succeed(
            "login", "ada",
            """
            set -e; chmod 755 ~; install -d -g desk -m 2770 \(path); touch \(path)/story-1.md
            byline folder add \(path) --share --name Sports
            """)
        try await eventually("the guest is told", within: .seconds(30)) {
            try guest.hostProtection().code == "folderMissing"
        }
        let code = try machine.login("ada", "byline invite").lastWord
        let added = try machine.administer("echo \(code) | byline seats add Noah --with-code 2>&1")
        #expect(added.contains("Sports"))
        #expect(try machine.attempt("byline doctor").output.contains("Sports"))

        try machine.administer("byline folder add \(path) --share")
        try await guest.sees(1, in: "Sports")
        let root = try "/proc/\(watcherPID(on: machine))/root"
        #expect(try machine.administer("ls -A \(root)/srv") == "Articles\n")
        #expect(try machine.administer("ls -A \(root)$(echo ~ada) | wc -l") == "1\n")
    }

    /// A share goes away, and is mounted again while the watcher runs.
    private func followShare(on machine: Machine, for guest: GatewayGuest) async throws {
        try machine.administer(
            """
            mkdir /mnt/share /mnt/later
            mount -t tmpfs share /mnt/share
            install -d -o _byline /mnt/share/Culture
            touch /mnt/share/Culture/story-1.md
            byline folder add /mnt/share/Culture --share
            """)
        try await guest.sees(1, in: "Culture")
        try machine.administer("cp -a /mnt/share/Culture /mnt/later; umount /mnt/share")
        try await eventually("the guest is told", within: .seconds(30)) {
            try guest.hostProtection().code == "folderUnavailable"
        }
        try machine.administer(
            "touch /mnt/later/Culture/story-2.md; mount --bind /mnt/later /mnt/share")
        try await guest.sees(2, in: "Culture")
        try machine.administer("byline folder remove /mnt/share/Culture")
        #expect(
            try machine.administer("cd /proc/\(watcherPID(on: machine))/root && ls -A mnt") == "")
    }

    private func superviseWatcher(on machine: Machine, for guest: GatewayGuest) async throws {
        try machine.administer("systemd-analyze security --threshold=15 --no-pager \(Self.watcher)")
        for command in [
            "byline daemon stop; byline daemon start",
            #"apt-get install "$(REVISION=2 scripts/package --deb)""#,
        ] {
            let old = try watcherPID(on: machine)
            try machine.administer(command)
            try await eventually("a new watcher runs after \(command)") {
                try !["0", old].contains(watcherPID(on: machine))
            }
            try await guest.sees(Self.articleCount, in: "Articles")
        }
        try machine.administer("apt-get remove byline")
        #expect(try machine.attempt("pgrep --uid _byline").status == 1)
        try machine.administer("scripts/install; byline daemon uninstall --purge --yes")
        try machine.administer("test ! -e \(Self.dropIns)")
    }

    private func watcherPID(on machine: Machine) throws -> String {
        try machine.attempt("systemctl show --property MainPID --value \(Self.watcher)").lastWord
    }
}

/// Sends the requests of a guest's board to the gateway.
private struct GatewayGuest {
    struct HostProtection: Decodable {
        let state: String
        let code: String?
    }

    private struct HostFolders: Decodable { let protection: HostProtection }

    private static let curl = "curl --silent --show-error --insecure --noproxy '*'"

    private let machine: Machine
    private let origin: String
    private let token: String

    /// Uses the link in the output of `byline seats add`.
    init(signingInWith output: String, on machine: Machine) throws {
        let link = try #require(output.firstMatch(of: /(https:\S+)\/#code=(\w+)/))
        let answer: [String: String] = try machine.attempt(
            #"\#(Self.curl) --json '{"code": "\#(link.2)"}' \#(link.1)/v1/board/token"#
        ).decoded()
        self.machine = machine
        origin = String(link.1)
        token = try #require(answer["token"])
    }

    func hostProtection() throws -> HostProtection {
        try get("folders").decoded(as: HostFolders.self).protection
    }

    func sees(_ count: Int, in folder: String) async throws {
        try await eventually("she sees \(count) articles in \(folder)", within: .seconds(30)) {
            let list = try get("documents").output
            return (1...count).allSatisfy { list.contains("\"\(folder)/story-\($0).md\"") }
        }
    }

    private func get(_ route: String) throws -> Outcome {
        try machine.attempt("\(Self.curl) --oauth2-bearer \(token) \(origin)/v1/\(route)")
    }
}
