import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite(
        .enabled(if: Machine.isAvailable, "needs systemd-container, and overlays"),
        .enabled(if: Programs.chosenDirectory != nil, "needs the shipped programs in BYLINE_BIN"))
    struct Package {
        private static let unitSource = "scripts/package.d/bylined.service"

        /// Installs the package on a machine that forbids user namespaces to its users' units.
        private func install(on machine: Machine) throws {
            try machine.administer(
                #"""
                mkdir -p /etc/systemd/system/user@.service.d
                printf '[Service]\nRestrictNamespaces=~user\n' \
                    >/etc/systemd/system/user@.service.d/test.conf
                systemctl daemon-reload
                """#)
            try machine.installPackage()
        }

        @Test(
            .enabled(if: Lab.hasDesktop && Browser.problem == nil, "needs a desktop and a browser"))
        func `after installation, the menu entry guides an editor to her first article`()
            async throws
        {
            try await Machine.with { machine in
                try install(on: machine)
                try await machine.play("first_run_installed")
            }
        }

        @Test("an editor has the daemon at every login, through an upgrade, until it is removed")
        func life() async throws {
            try await Machine.with { machine in
                try install(on: machine)
                try checkPackage(on: machine)

                let before = try machine.login("ada", "byline; systemctl --user is-failed bylined")
                #expect(before.output.contains("byline join"), "\(before)")
                #expect(before.output.contains("inactive"), "no newsroom, no daemon: \(before)")
                let founded = try machine.login("ada", "byline init Gazette --name Ada")
                #expect(founded.output.contains("byline daemon start"), "\(founded)")
                let claimed = try machine.login("ada", "byline claim budget --json")
                #expect(claimed.status == 0, "the first command starts the daemon: \(claimed)")
                let token = try claimed.decoded(as: LockAnswer.self).lock?.token

                let added = try machine.login(
                    "ada", "mkdir Articles; touch Articles/a.md; byline folder add Articles --share"
                )
                #expect(added.output.contains("now claims it"), "\(added)")

                try machine.administer("loginctl terminate-user ada")
                try await eventually("a new login starts it", within: .seconds(20)) {
                    try machine.login("ada", "systemctl --user is-active bylined").status == 0
                }
                let code = try machine.login("ada", "byline invite").lastWord
                try machine.administer("echo \(code) | byline daemon install --peer 127.0.0.1:7947")
                let spare = try machine.alwaysOnStatus().pid
                try await upgrade(machine, holding: token)
                #expect(try machine.alwaysOnStatus().pid != spare, "the upgrade restarts it")
                try await openDocument(on: machine)
                try await crash(machine)

                try machine.administer("apt-get remove --yes byline")
                #expect(try machine.login("ada", "pgrep --exact bylined").status == 1)
                let commands = try machine.login("ada", "pgrep --list-full --exact byline").output
                #expect(!commands.contains("folder watch"), "the watcher is stopped: \(commands)")
                let purge = try machine.administer("apt-get purge --yes byline 2>&1")
                #expect(purge.contains("~/.local/state/byline"), "\(purge)")
                #expect(purge.contains("/var/lib/byline"), "\(purge)")
                try machine.administer("test -f /var/lib/byline/identity.key")
                #expect(try machine.administer("find /etc/systemd -name 'byline*'") == "")
                let home = try machine.login("ada", "ls ~/.local/state/byline")
                #expect(home.output.contains("identity.key"), "\(home)")
            }
        }

        /// The watcher's unit runs at login, and sees the editor's programs.
        private func openDocument(on machine: Machine) async throws {
            let file = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID())")
            defer { try? FileManager.default.removeItem(at: file) }
            let vim = try machine.start(
                "ada", "tail -f /dev/null | vim --not-a-term -u NONE -N Articles/a.md", output: file
            )
            defer { vim.send(SIGTERM) }
            try await eventually("opening claims it", within: .seconds(20)) {
                try machine.login("ada", "byline check Articles/a.md").status == 0
            }
        }

        /// Checks the package with Debian's own tools.
        private func checkPackage(on machine: Machine) throws {
            // The test spends no time on compressing the package.
            let expected = [
                "uses-no-compression-for-control-tarball",
                "uses-no-compression-for-data-tarball",
            ]
            try machine.administer(
                "! command -v lintian || lintian --allow-root --fail-on error,warning "
                    + "--suppress-tags \(expected.joined(separator: ",")) .build/byline_*.deb")
            // Minimal images tell dpkg to skip documentation, so look into the package itself.
            let files = try machine.administer("dpkg-deb --contents .build/byline_*.deb")
            for page in ["README.md", "manual/editor/README.md", "manual/images/board.png"] {
                #expect(files.contains("usr/share/doc/byline/\(page)"))
            }
            #expect(!files.contains("manual/contributor"))
            #expect(files.contains("usr/share/applications/byline.desktop"))
            #expect(files.contains("usr/share/nautilus-python/extensions/byline/lock_feed.py"))
            let office = try machine.administer(
                "dpkg-deb --contents .build/byline-libreoffice_$(byline --version)_all.deb")
            #expect(office.contains("libreoffice/share/extensions/byline/META-INF/manifest.xml"))
            let depends = try machine.administer("dpkg-query --show -f '${Depends}' byline")
            #expect(depends.contains("dbus-user-session"))
            let forbidden = try machine.login(
                "ada", "systemd-run --user --wait --property PrivateUsers=yes true")
            #expect(forbidden.status == 217, "user namespaces are forbidden: \(forbidden)")
            let unit = try machine.login(
                "ada", "systemd-analyze security --user --threshold=65 --no-pager bylined.service")
            #expect(unit.status == 0, "\(unit)")
        }

        /// The installed daemon, confined and not dumpable, logs a backtrace that names functions.
        private func crash(_ machine: Machine) async throws {
            let pid = "systemctl --user show --property MainPID --value bylined"
            let old = try machine.login("ada", pid).lastWord
            try machine.administer("kill -SEGV \(old)")
            try machine.administer(
                "apt-get install ./.build/byline-dbgsym_$(byline --version)+2_*.deb")
            // The commands of Troubleshooting.md.
            let symbolicate = #"""
                journalctl _COMM=bylined | grep -oP 'bylined\(\+\K0x\w+' \
                    | addr2line --functions --exe /usr/lib/debug/usr/bin/bylined.debug
                """#
            try await eventually("the backtrace leads from the signal handler to main") {
                let functions = try machine.administer(symbolicate).split(separator: "\n")
                return functions.contains { $0.contains("CrashReport") }
                    && functions.contains { $0.contains("dispatch") || $0 == "main" }
            }
            try await eventually("systemd restarts the daemon", within: .seconds(20)) {
                try !["0", old].contains(machine.login("ada", pid).lastWord)
                    && machine.login("ada", "byline check budget").status == 0
            }
        }

        private func upgrade(_ machine: Machine, holding token: Int?) async throws {
            let file = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID())")
            defer { try? FileManager.default.removeItem(at: file) }
            let watch = try machine.start("ada", "exec byline watch --plain", output: file)
            try await eventually("watch has begun") {
                try Command.text(of: file).contains("held: budget (you)")
            }
            let pid = "systemctl --user show --property MainPID bylined"
            let old = try machine.login("ada", pid).output
            try machine.administer("sed -i 's/^Description=.*/& (new)/' \(Self.unitSource)")
            try machine.administer(#"apt-get install "$(REVISION=2 scripts/package --deb)""#)
            let unit = try machine.login("ada", "systemctl --user show -p Description bylined")
            #expect(unit.output.contains("(new)"), "systemd has read the new unit: \(unit)")
            try await eventually("watch goes on with the new daemon") {
                try Command.text(of: file).contains("the daemon is back")
            }
            #expect(try machine.login("ada", pid).output != old)
            let locks = try machine.login("ada", "byline locks --json").decoded(as: [Lock].self)
            #expect(locks.map(\.token) == [token], "the lock outlasts the upgrade")
            #expect(watch.isRunning)
            watch.send(SIGTERM)
            watch.wait()
        }
    }
}
