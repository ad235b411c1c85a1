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
            home: home, isAlwaysOn: alwaysOn, settings: settings(of: home)
        ).report()
        let text = String(decoding: try APICoding.encode(report), as: UTF8.self)
        try StandardStream.output.write(text + "\n")
    }

    /// Returns the settings with which the daemon would start.
    private func settings(of home: HomeLocation) -> NetworkSettings {
        var result = NetworkSettings()
        do {
            let environment = home.hasUnit || alwaysOn ? [:] : ProcessInfo.processInfo.environment
            let settings = try Settings.effective(at: home, beside: [], environment: environment)
            let network = try Bylined.parse(settings.arguments).network
            result.interfaces = network.interfaces
            result.peers = network.peers
            result.usesMDNS = network.discovery != .off
        } catch {
            result.problem = (error as? Obstacle)?.description ?? Bylined.message(for: error)
        }
        return result
    }
}
