internal import FoundationEssentials
internal import Glibc
internal import Subprocess
internal import SystemPackage

extension Firewall {
    /// Finds out which firewall this machine uses. Only root can list the kernel's rules, so other
    /// users get the chains of the file that is loaded at boot.
    static func detect() async -> Firewall {
        var firewall = Firewall(isRoot: geteuid() == 0)
        let listing = firewall.isRoot ? await within(DoctorLimits.listening, listChains) : nil
        firewall.chains = Chain.all(in: listing ?? text(of: "/etc/nftables.conf"))
        if text(of: "/etc/ufw/ufw.conf").split(separator: "\n").contains("ENABLED=yes") {
            firewall.tool = .ufw
            firewall.hasProfile = exists("/etc/ufw/applications.d/byline")
        } else if exists("/run/firewalld") || exists("/run/firewalld.pid") {
            firewall.tool = .firewalld
            firewall.hasProfile = ["/usr/lib", "/etc"].contains {
                exists("\($0)/firewalld/services/byline.xml")
            }
        }
        return firewall
    }

    @Sendable private static func listChains() async -> String {
        let result = try? await Subprocess.run(
            .path(FilePath("/usr/sbin/nft")), arguments: ["list", "chains"],
            output: .string(limit: DoctorLimits.rulesetBytes))
        return result?.standardOutput ?? ""
    }

    private static func exists(_ path: String) -> Bool { access(path, F_OK) == 0 }

    private static func text(of path: String) -> String {
        (try? String(contentsOfFile: path, encoding: .utf8)) ?? ""
    }
}
