internal import ArgumentParser
internal import BylineClient
internal import CSpawn
internal import Discovery
internal import Doctor
internal import Foundation
internal import StandardStreams

/// `bylined doctor`: examines this machine and its network, and prints the report as JSON.
struct DoctorCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "doctor", abstract: "Examine the network, as `byline doctor` does.",
        shouldDisplay: false)

    @ParentCommand var daemon: Bylined
    @Flag var alwaysOn = false

    func run() async throws {
        // As in the daemon, the keys are in memory.
        _ = set_dumpable(0)
        let home = try HomeLocation(home: daemon.home)
        let report = await Examination(
            home: home, isAlwaysOn: alwaysOn,
            settings: NetworkSettings(of: home, isAlwaysOn: alwaysOn)
        ).report()
        try StandardStream.output.write(json: report)
    }
}

extension NetworkSettings {
    /// The settings with which the daemon would start.
    init(of home: HomeLocation, isAlwaysOn: Bool = false) {
        self.init()
        do {
            let environment = home.hasUnit || isAlwaysOn ? [:] : ProcessInfo.processInfo.environment
            let settings = try Settings.effective(at: home, beside: [], environment: environment)
            let network = try Bylined.parse(settings.arguments).network
            interfaces = network.interfaces
            peers = network.peers
            usesMDNS = network.discovery != .off
        } catch {
            problem = (error as? Obstacle)?.description ?? Bylined.message(for: error)
        }
    }
}
