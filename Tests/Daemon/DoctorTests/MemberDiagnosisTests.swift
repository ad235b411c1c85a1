import BylineClient
import Newsroom
import Testing

@testable import Doctor

struct MemberDiagnosisTests {
    private func day(_ number: Int64) -> Timestamp { Timestamp(milliseconds: number * 86_400_000) }

    private func member(_ name: String, _ role: String, joined: Int64 = 0, heard: Int64? = nil)
        -> BylineClient.Member
    {
        var member = BylineClient.Member(
            Holder(member: name, editor: name, device: "laptop", isSelf: name == "Ada"), role: role,
            joined: day(joined))
        member.lastHeard = heard.map(day)
        return member
    }

    private func codesOnDay100(_ members: BylineClient.Member...) throws -> [String] {
        var view = DaemonView.daemon()
        view.members = members
        return try diagnose(.colleague(), view: view) { $0.now = day(100) }.codes
    }

    @Test func anAdminLearnsOfAMachineThatIsSilentFor30Days() throws {
        let ada = member("Ada", "admin")
        #expect(try codesOnDay100(ada, member("Bo", "admin", heard: 69)) == ["(long-silent)"])
        #expect(try codesOnDay100(ada, member("Bo", "admin", heard: 71)) == [])
        #expect(try codesOnDay100(ada, member("Bo", "admin", joined: 90)) == [])
        #expect(try codesOnDay100(member("Ada", "admin", joined: 90), member("Bo", "admin")) == [])
    }

    @Test func theOnlyAdminOfSeveralMachinesIsTold() throws {
        let ada = member("Ada", "admin")
        #expect(try codesOnDay100(ada, member("Bo", "editor", heard: 100)) == ["(one-admin)"])
        #expect(try codesOnDay100(ada) == [])
        #expect(try codesOnDay100(member("Ada", "editor"), member("Bo", "admin")) == [])
    }

    @Test func aReflectorThatAnnouncesAnUnreachableDaemonIsNamed() throws {
        var view = DaemonView.daemon(cutOff: true, warning: .cutOff)
        view.status.cutOffReason = .init(rawValue: "unreachable")
        let report = try diagnose(view: view) { $0.reflectors = ["10.0.0.254"] }
        #expect(report.findings.contains { $0.cause.contains("10.0.0.254 reflects mDNS") })
    }
}
