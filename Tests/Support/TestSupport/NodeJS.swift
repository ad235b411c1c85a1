internal import Foundation

/// The `node` in `PATH`.
public enum NodeJS {
    /// Returns whether to run a test that needs Node 18 or later, and these of Debian's modules.
    /// With `CI=true` it always runs, and fails without them.
    public static func runsTests(needing modules: [String] = []) -> Bool {
        if ProcessInfo.processInfo.environment["CI"] == "true" { return true }
        let version = (try? Command.run("node", "--version")) ?? ""
        let digits = version.dropFirst().prefix(while: { $0.isNumber })
        guard let major = Int(digits), major >= 18 else { return false }
        return modules.allSatisfy { module in
            FileManager.default.fileExists(atPath: "/usr/share/nodejs/\(module)")
        }
    }
}
