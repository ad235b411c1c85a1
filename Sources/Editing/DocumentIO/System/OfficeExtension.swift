internal import FoundationEssentials

/// Byline's extension for LibreOffice.
package enum OfficeExtension {
    /// Whether it is installed for this user, or for all.
    package static var isInstalled: Bool {
        let environment = ProcessInfo.processInfo.environment
        let settings = environment["XDG_CONFIG_HOME"] ?? "\(environment["HOME"] ?? "")/.config"
        let list = "\(settings)/libreoffice/4/user/uno_packages/cache/uno_packages.pmap"
        return Files.names(in: "/usr/lib/libreoffice/share/extensions").contains("byline")
            || Files.text(of: list, limit: FolderLimits.settingsBytes)?.contains(
                "org.byline.libreoffice") == true
    }
}
