import Foundation
import TestSupport
import Testing

extension Lab {
    /// Runs `body` with Ada, who is the admin, Grace, and a machine without Byline.
    static func withGuestMachine(_ body: (Lab, Host) async throws -> Void) async throws {
        try await with(hosts: 3) { lab in
            let machine = lab[3]
            lab.setLastHostAside()
            try await lab.found(["Ada", "Grace"])
            for host in lab.hosts { try host.launch() }
            try await lab.meet()
            try await body(lab, machine)
        }
    }
}

extension Host {
    struct SeatList: Decodable {
        struct Seat: Decodable { let name, state: String }

        let pid: Int32?
        let fingerprint: String?
        let seats: [Seat]
    }

    func seats() throws -> SeatList { try succeed("seats", "list", "--json").decoded() }

    func addGuest(_ name: String, on machine: Host) throws -> Guest {
        try Guest(succeed("seats", "add", name, "--json"), on: machine)
    }
}

extension LabSuite {
    /// Guests are members, and their gateway follows its host.
    @Suite struct Seats {
        @Test func `guests hold articles like editors, across restarts, until they are removed`()
            async throws
        {
            try await Lab.withGuestMachine { lab, machine in
                let ada = lab[1]
                let grace = lab[2]
                #expect(try ada.byline("seats", "add", "Mia").errors.contains("seats enable"))
                try ada.succeed("seats", "enable", "--listen", "8443")
                let mia = try ada.addGuest("Mia", on: machine)
                let noor = try ada.addGuest("Noor", on: machine)
                #expect(try ada.byline("seats", "add", "mia").errors.contains("has a seat already"))
                #expect(try ada.seats().seats.map(\.state) == ["asleep", "asleep"])

                #expect(try mia.claim("lead").status == 200)
                try await eventually("Grace sees an established lock of Mia") {
                    try grace.lock("lead").map { $0.holder.editor == "Mia" && $0.established }
                        == true
                }
                #expect(try grace.byline("claim", "lead").errors.contains("Mia holds"))
                let refused = try noor.claim("lead")
                #expect(refused.status == 409 && refused.body.contains("Mia"), "\(refused)")
                #expect(try ada.byline("promote", "Mia", "--yes").errors.contains("is a seat"))

                // A port that is in use changes nothing.
                let before = try ada.seats().fingerprint
                let taken = try ada.byline(
                    "seats", "enable", "--listen", "7947", "--url", "https://a.example")
                #expect(taken.status == 1 && taken.errors.contains("cannot listen"), "\(taken)")
                #expect(try before != nil && ada.seats().fingerprint == before)
                let gateway = try #require(try ada.seats().pid)
                kill(gateway, SIGKILL)
                try await eventually("the gateway is back", within: .seconds(20)) {
                    try mia.send("GET", "/v1/locks/lead").body.contains(#""self":true"#)
                }
                ada.crash()
                try await eventually("the seats end with their host") {
                    try grace.sees("Mia") == "gone"
                }
                try await ada.start()
                try await eventually("Mia has her token and her lock", within: .seconds(30)) {
                    try mia.send("POST", "/v1/locks/lead/check").status == 200
                }

                let hers = try await mia.watch()
                let other = try await noor.watch()
                let again = try Guest(ada.succeed("seats", "link", "Mia", "--json"), on: machine)
                try await eventually("her stream ends") { !hers.process.isRunning }
                #expect(try mia.claim("lead").status == 401 && again.claim("lead").status == 200)
                #expect(other.process.isRunning)
                try ada.succeed("seats", "remove", "Mia", "--yes")
                try await eventually("Mia and her lock are gone") {
                    try grace.sees("Mia") == nil && grace.lock("lead") == nil
                }
                #expect(try again.claim("lead").status == 401)
                try ada.succeed("seats", "disable")
                try await eventually("Noor is gone") {
                    try !other.process.isRunning && grace.sees("Noor") == "gone"
                }
                try ada.succeed("seats", "enable")
                #expect(try noor.claim("lead").status == 200)
            }
        }

        @Test
        func `a non-admin host needs a code to add a guest, and guests are cut off with the host`()
            async throws
        {
            try await Lab.withGuestMachine { lab, machine in
                let ada = lab[1]
                let grace = lab[2]
                try grace.succeed("seats", "enable")
                #expect(try grace.byline("seats", "add", "Mia").errors.contains("--with-code"))
                let guests = try ["Mia", "Noor"].map { name in
                    let add = #"echo "$1" | byline seats add "$2" --with-code --json"#
                    let code = try ada.succeed("invite").lastWord
                    return try Guest(grace.run("sh", "-c", add, "sh", code, name), on: machine)
                }
                try grace.succeed("seats", "remove", "Noor", "--yes")
                try await eventually("Noor has left") { try ada.sees("Noor") == nil }

                let mia = guests[0]
                #expect(try ada.claim("lead").outcome == "held")
                let stream = try await mia.watch()
                try lab.cut(1, 2)
                try await eventually("her stream ends", within: .seconds(19)) {
                    !stream.process.isRunning
                }
                let refused = try mia.claim("lead")
                #expect(refused.status == 503 && refused.body.contains("cut off"), "\(refused)")
                try lab.heal()
                try await eventually("she is back", within: .seconds(30)) {
                    try mia.claim("lead").status == 409
                }

                #expect(try ada.byline("remove", "Grace").errors.contains("its seats go too: Mia"))
                try ada.succeed("remove", "Grace", "--yes")
                #expect(try ada.who().map(\.editor) == ["Ada"])
                try await eventually("she is signed out") { try mia.claim("other").status == 401 }
                #expect(try grace.seats().seats.map(\.state) == ["removed"])
            }
        }

        @Test func `under quorum there are no seats`() async throws {
            try await Lab.withNewsroom(of: ["Ada"], policy: "quorum") { lab in
                let refused = try lab[1].byline("seats", "enable")
                #expect(refused.status == 1 && refused.errors.contains("votes"), "\(refused)")
                #expect(try lab[1].seats().pid == nil)
            }
        }
    }
}
