import Foundation
import TestSupport

/// A real Syncthing, which uses only the lab's network.
enum Syncthing {
    static let version2 = "\(Command.root.path)/.build/syncthing/bin/syncthing"

    static func start(on stations: [Workstation], version: Int = 1) throws -> [Child] {
        // The checkout may be closed to other users.
        let program = version == 1 ? "syncthing" : "\(stations[0].home)/syncthing"
        if version == 2 { try Command.run("cp", Self.version2, program) }
        let ids = try stations.map { station in
            try station.sh(
                version == 1
                    ? "syncthing generate --home ~/st --no-default-folder >&2; "
                        + "syncthing serve --home ~/st --device-id"
                    : "\(program) generate --home ~/st >&2; \(program) device-id --home ~/st"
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
                <minDiskFree unit="%">0</minDiskFree><maxConflicts>10</maxConflicts>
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
                "env", "STNOUPGRADE=1", "STMONITORED=1", program, "serve", "--home",
                "\(station.home)/st", "--no-browser", "--no-restart",
            ])
        }
    }

    static func arrives(_ text: String, in name: String, on station: Workstation) async throws {
        try await eventually("\(name) arrives on \(station.host)", within: .seconds(60)) {
            try station.text(of: name).contains(text)
        }
    }

}
