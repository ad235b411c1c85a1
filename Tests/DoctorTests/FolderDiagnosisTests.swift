import BylineClient
import Testing

@testable import Doctor

@Suite struct FolderDiagnosisTests {
    @Test(arguments: [
        ("0.4.0", "Articles", true, ["unsafe-watcher"]),
        ("0.5.0", "Articles", true, ["unsafe-watcher"]),
        ("0.5.0", "Articles", false, ["(unsafe-watcher)"]), ("0.5.0", "Photos", true, []),
        ("0.6.0", "Articles", true, []), ("0.10.0", "Articles", true, []),
    ])
    func `a colleague who watches a share with a version before 0.6.0 is named`(
        version: String, folder: String, mayBeSMB: Bool, codes: [String]
    ) throws {
        let grace = Holder(member: "Grace", editor: "Grace", device: "laptop", isSelf: false)
        var view = DaemonView.daemon()
        var presence = Presence(grace, state: .here, editing: [], lastHeard: nil)
        presence.folders = [folder]
        view.presence = [presence]
        view.status.peerVersions = [PeerVersion(grace, version: version, tooOld: false)]
        let report = try diagnose(.colleague(), view: view) {
            $0.folders.shares = [.init(name: "Articles", mayBeSMB: mayBeSMB)]
        }
        #expect(report.codes.filter { $0 != "(mixed-versions)" } == codes)
        #expect(report.findings.allSatisfy { $0.machines == ["Grace on laptop"] })
    }
}
