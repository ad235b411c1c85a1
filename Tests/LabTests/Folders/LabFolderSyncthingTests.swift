import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Two copies synced by a real Syncthing, which uses only the lab's network.
    @Suite(.enabled(if: Lab.hasEditors, "needs the editors that scripts/test installs"))
    struct FolderSyncthing {
        private func startSyncthing(on stations: [Workstation]) throws -> [Child] {
            let ids = try stations.map { station in
                try station.sh(
                    "syncthing generate --home ~/st --no-default-folder >&2; "
                        + "syncthing serve --home ~/st --device-id"
                ).trimmingCharacters(in: .newlines)
            }
            let devices = zip(ids, stations).map { id, station in
                "<device id=\"\(id)\"><address>tcp://\(station.host.address):22000</address>"
                    + "</device>"
            }
            let off = [
                "globalAnnounceEnabled", "localAnnounceEnabled", "relaysEnabled", "natEnabled",
                "crashReportingEnabled", "startBrowser",
            ].map { "<\($0)>false</\($0)>" }
            return try stations.map { station in
                let settings = """
                    <configuration version="36">
                    <folder id="articles" path="\(station.folder)" type="sendreceive"
                      rescanIntervalS="2" fsWatcherEnabled="true" fsWatcherDelayS="1">
                    <minDiskFree unit="%">0</minDiskFree>
                    \(ids.map { "<device id=\"\($0)\"/>" }.joined())</folder>
                    \(devices.joined())<gui enabled="false"/>
                    <options><listenAddress>tcp://\(station.host.address):22000</listenAddress>
                    \(off.joined())<urAccepted>-1</urAccepted>
                    <autoUpgradeIntervalH>0</autoUpgradeIntervalH>
                    <stunKeepaliveStartS>0</stunKeepaliveStartS>
                    <reconnectionIntervalS>5</reconnectionIntervalS></options></configuration>
                    """
                try station.sh(#"printf %s "$1" > ~/st/config.xml"#, settings)
                return try station.start([
                    "env", "STNOUPGRADE=1", "STMONITORED=1", "syncthing", "serve", "--home",
                    "\(station.home)/st", "--no-browser", "--no-restart",
                ])
            }
        }

        private func arrives(_ text: String, in name: String, on station: Workstation) async throws
        {
            try await eventually("\(name) arrives on \(station.host)", within: .seconds(60)) {
                try station.text(of: name).contains(text)
            }
        }

        @Test("saves and renames sync without an alert, and markers do not sync")
        func day() async throws {
            try await Lab.withFolder("--copy", "--write-ignores") { station in
                try station.sh("mkdir .stfolder; echo '!keep.md' > .stignore")
            } _: { ada, grace in
                let running = try startSyncthing(on: [ada, grace])
                defer { for process in running { process.send(SIGKILL) } }
                try ada.sh("echo Hello > news.md")
                try await arrives("Hello", in: "news.md", on: grace)
                let vim = try Terminal.vim(ada, "news.md")
                try await eventually("they are planted") { grace.markers.count == 3 }
                try grace.sh("echo Back > reply.md")
                try vim.type("A again", "Escape", ":w", "Enter")
                try await arrives("Hello again", in: "news.md", on: grace)
                try await arrives("Back", in: "reply.md", on: ada)
                #expect(ada.markers == [".news.md.swp"])
                #expect(try grace.text(of: ".news.md.swp").hasPrefix("b0Byline"))
                try ada.sh("mv news.md latest.md")
                try await grace.sees("Ada", holding: "latest.md")
                try await arrives("Hello again", in: "latest.md", on: grace)
                try await grace.seesFree("news.md")
                #expect(try (ada.listing().alerts + grace.listing().alerts).map(\.text) == [])

                try grace.sh("echo Overwritten > latest.md")
                try await ada.isTold("fileChanged", "overwritten")
                try await grace.isTold("fileChanged", "overwritten on this machine")
                try await arrives("Overwritten", in: "latest.md", on: ada)
                try vim.type(":q!", "Enter")
                try await eventually("they go", within: .seconds(20)) { grace.markers.isEmpty }
                #expect(try ada.alerts("fileChanged").count == 1)
            }
        }
    }
}
