import BylineClient
import Testing

@testable import Doctor
@testable import Transport

/// The doctor names a cause only if it has seen it.
@Suite struct EvidenceTests {
    @Test func `a taken port is named with its program, and the switch is not blamed`() throws {
        let grace = Machine.colleague {
            $0.sendsBeacons = false
            $0.inbound = path(.link)
            $0.outbound = path(.link)
        }
        let report = try diagnose(grace) {
            $0.takenBeaconPort = TakenPort(number: 7_947, program: "socat (process 41)")
        }
        #expect(report.codes == ["port-taken"])
        #expect(report.findings[0].cause.contains("socat (process 41) has UDP port 7947"))
    }

    @Test func `the daemon's failed check of its own mDNS is one finding`() throws {
        let view = DaemonView.daemon(warning: .undiscoverable)
        #expect(try diagnose(view: view).codes == ["undiscoverable"])
        let taken = try diagnose(view: view) {
            $0.takenMDNSPort = TakenPort(number: 5_353, program: nil)
        }
        #expect(taken.codes == ["port-taken"])
    }

    @Test func `a daemon that refuses the doctor is not said to be stopped`() throws {
        let report = try diagnose { $0.daemon = .failed("the daemon has 512 open connections") }
        #expect(report.findings.map(\.editorText) == ["The daemon has 512 open connections."])
        #expect(!report.findings[0].cause.contains("not running"))
    }

    @Test func `an address that refuses a running daemon's port may be in use twice`() throws {
        let report = try diagnose(.colleague { $0.tcp = .refused })
        #expect(report.codes == ["address-conflict"])
        #expect(report.findings[0].cause.contains("firewall"))
    }

    @Test(arguments: [true, false])
    func `a home that another machine uses is no copy, and is never to be moved unwarned`(
        isLocked: Bool
    ) throws {
        let report = try diagnose {
            $0.daemon = .absent
            $0.lastMachine = "desk-2"
            $0.isHomeLocked = isLocked
            $0.ownKeyHosts = ["10.0.0.2"]
        }
        #expect(report.codes == (isLocked ? ["no-daemon"] : ["no-daemon", "copied-key"]))
        let fix = try #require(report.findings.last?.fix)
        #expect(fix.contains("desk-2") && fix.lowercased().contains("keep the directory"))
    }

    @Test func `a read-only disk comes before the advice to start the daemon`() throws {
        let report = try diagnose {
            $0.disk = .readOnly
            $0.daemon = .absent
        }
        #expect(report.codes == ["disk-read-only", "no-daemon"])
        #expect(report.checks.first { $0.name == "disk" }?.result == .problem)
    }

    @Test func `a stalled disk is named instead of the daemon`() throws {
        let unread = try diagnose {
            $0.disk = .stalled
            $0.daemon = .hung(pid: nil)
        }
        #expect(unread.codes == ["disk-stalled"])
        #expect(try diagnose(view: .daemon(warning: .diskStalled)).codes == ["disk-stalled"])
    }
}
