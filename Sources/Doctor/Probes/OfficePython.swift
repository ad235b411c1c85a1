internal import DocumentIO
internal import FoundationEssentials
internal import Glibc

/// LibreOffice finds its Python through PATH, and crashes at start if that is another one.
enum OfficePython {
    /// The other `python3` that LibreOffice would take; nil without Byline's extension.
    static var foreign: String? {
        let environment = ProcessInfo.processInfo.environment
        let settings = environment["XDG_CONFIG_HOME"] ?? "\(environment["HOME"] ?? "")/.config"
        let installed = Files.text(
            of: "\(settings)/libreoffice/4/user/uno_packages/cache/uno_packages.pmap",
            limit: FolderLimits.settingsBytes)
        guard
            installed?.contains("org.byline.libreoffice") == true
                || access("/usr/lib/libreoffice/share/extensions/byline", F_OK) == 0
        else { return nil }
        return foreign(on: environment["PATH"] ?? "")
    }

    static func foreign(on path: String) -> String? {
        let first = path.split(separator: ":").first { access("\($0)/python3", X_OK) == 0 }
        return first.flatMap { Path.resolved(String($0)) == "/usr/bin" ? nil : "\($0)/python3" }
    }
}
