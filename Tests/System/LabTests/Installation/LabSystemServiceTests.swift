import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// `byline daemon install` with the real systemd, after `scripts/install` or from the package.
    @Suite(
        .enabled(if: Machine.isAvailable, "needs systemd-container, and overlays"),
        .enabled(if: Programs.chosenDirectory != nil, "needs the shipped programs in BYLINE_BIN"))
    struct SystemService {
        static let install = "byline daemon install --name spare --peer 127.0.0.1"

        @Test("an administrator installs, uses, upgrades and removes an always-on member")
        func life() async throws {
            try await Machine.with { machine in
                let early = try machine.attempt("/programs/byline daemon install </dev/null")
                #expect(early.errors.contains("is not installed"), "\(early)")
                try machine.administer("scripts/install")
                #expect(try machine.login("ada", "byline init Gazette --name Ada").status == 0)
                try machine.administer("loginctl enable-linger ada")
                let code = try machine.login("ada", "byline invite").lastWord
                try failures(on: machine, code: code)

                let installed = try machine.administer("echo \(code) | \(Self.install)")
                #expect(installed.contains("spare is an always-on member of Gazette"))
                try await eventually("Ada sees an agent") {
                    try machine.login("ada", "byline who").output
                        .contains(/spare \(agent\) +\S+ +here/)
                }
                let pid = try machine.alwaysOnStatus().pid
                try machine.administer("\(Self.install) </dev/null")
                #expect(try machine.alwaysOnStatus().pid == pid, "a second run changes nothing")
                try await commands(on: machine)
                try await supervision(on: machine)
                try await removal(on: machine)
            }
        }

        /// Each failure has its own message, and leaves no user, home or enabled unit.
        private func failures(on machine: Machine, code: String) throws {
            let plain = try machine.login("ada", "echo \(code) | byline daemon install")
            #expect(plain.status == 1 && plain.errors.contains("needs root"), "\(plain)")
            let unheard = "echo \(code) | BYLINE_DISCOVERY=off"
            let elsewhere = "byline daemon install --interface missing0 --timeout"
            for (command, words) in [
                ("\(Self.install) </dev/null", "no code was given"),
                ("echo nonsense | \(Self.install)", "code"),
                ("echo \(code) | \(Self.install) --home /srv/byline", "leave out --home"),
                ("echo \(code) | \(Self.install) --peer 'a b:1'", "is not a daemon's address"),
                ("\(unheard) \(elsewhere) 1s", "was not installed"),
                ("\(unheard) timeout 3 \(elsewhere) 1m", "was not installed"),
            ] {
                let outcome = try machine.attempt(command)
                #expect(outcome.status != 0 && outcome.errors.contains(words), "\(outcome)")
                try machine.expectNoAlwaysOnMember()
            }
            let foreign = try machine.attempt(
                "install -d -o ada /var/lib/byline; echo \(code) | \(Self.install)")
            #expect(foreign.errors.contains("move it aside"), "\(foreign)")
            try machine.administer("rmdir /var/lib/byline")
        }

        /// Runs the commands of the manual.
        private func commands(on machine: Machine) async throws {
            #expect(try machine.login("ada", "byline claim budget").status == 0)
            try await eventually("it has the history") {
                try machine.administer("byline history --since 1d").contains("budget")
            }
            let settings = try machine.administer("byline config")
            for setting in [/no-board +true/, /no-notify +true/, /peer +127\.0\.0\.1:7947/] {
                #expect(settings.contains(setting), "\(settings)")
            }
            try machine.administer("echo 'metrics = 7949' >>/var/lib/byline/config.toml")
            try machine.administer("byline daemon restart")
            try await eventually("another user reads the metrics") {
                try machine.login("ada", "curl -s 127.0.0.1:7949/metrics").output
                    .contains("\nbyline_locks 1\n")
            }
            #expect(try machine.administer("byline daemon logs | cat").contains("serving metrics"))
            try machine.administer("byline peers add 127.0.0.1:7951")
            try machine.administer("byline peers remove 127.0.0.1:7951")
            let doctor = try machine.attempt("byline doctor --json")
            #expect(doctor.output.contains("findings") && !doctor.output.contains("no-daemon"))
            #expect(try machine.login("ada", "byline status --home /var/lib/byline").status != 0)

            try machine.administer("byline daemon stop")
            let stopped = try machine.attempt("byline status")
            #expect(stopped.status == 5 && stopped.errors.contains("daemon restart"), "\(stopped)")
            try machine.administer("byline daemon start")
            #expect(try machine.administer("find /var/lib/byline ! -user _byline") == "")
        }

        /// The service is confined, and runs again after a crash and after an upgrade.
        private func supervision(on machine: Machine) async throws {
            try machine.administer(
                """
                systemd-analyze security --threshold=15 --no-pager byline-always-on
                systemctl is-enabled byline-always-on
                """)
            var pid = try machine.alwaysOnStatus().pid
            #expect(try machine.administer("ps -o user= \(pid)") == "_byline\n")
            for command in ["kill -KILL \(pid)", "scripts/install"] {
                try machine.administer(command)
                try await eventually("it is back after \(command)", within: .seconds(30)) {
                    let status = try machine.alwaysOnStatus()
                    return status.pid != pid && status.peers == 1
                }
                pid = try machine.alwaysOnStatus().pid
            }
        }

        private func removal(on machine: Machine) async throws {
            try machine.administer("byline daemon uninstall")
            #expect(try machine.attempt("pgrep --uid _byline").status == 1)
            try machine.administer("byline daemon install </dev/null")
            try await eventually("the same member is back") {
                let status = try machine.alwaysOnStatus()
                return status.members == 2 && !status.cutOff
            }
            try machine.administer("byline leave --yes")
            try await eventually("Ada knows that it has left") {
                try machine.login("ada", "byline status --json").decoded(as: Status.self).members
                    == 1
            }
            let outsider = try machine.attempt("byline daemon install </dev/null")
            #expect(outsider.errors.contains("no longer a member"), "\(outsider)")
            let unconfirmed = try machine.attempt("byline daemon uninstall --purge </dev/null")
            #expect(unconfirmed.errors.contains("pass --yes"), "\(unconfirmed)")
            try machine.administer("systemctl is-active byline-always-on")
            for _ in 1...2 { try machine.administer("byline daemon uninstall --purge --yes") }
            try machine.expectNoAlwaysOnMember()
            try machine.administer("scripts/install --uninstall")
            #expect(try machine.attempt("systemctl cat byline-always-on").status != 0)
        }
    }
}

extension Machine {
    /// Returns the status of the always-on member.
    func alwaysOnStatus() throws -> Status { try attempt("byline status --json").decoded() }

    fileprivate func expectNoAlwaysOnMember() throws {
        let remains = try attempt(
            """
            getent passwd _byline || getent group _byline || ls -d /var/lib/byline \
                || systemctl is-enabled byline-always-on
            """)
        #expect(remains.output == "disabled\n", "\(remains)")
    }
}
