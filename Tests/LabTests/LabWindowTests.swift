import Foundation
import Testing

extension LabSuite {
    /// LibreOffice with the extension, in two real windows.
    @Suite(.enabled(if: Lab.hasDesktop, "needs the desktop that scripts/test installs"))
    struct OfficeHandover {
        @Test(arguments: ["on_share", "with_syncthing", "kills"])
        func `a hand-over loses no word`(scenario: String) async throws {
            try await Lab.play(scenario, of: "office_windows")
        }
    }

    @Suite(.enabled(if: Lab.hasDesktop && Lab.hasMounts, "needs the desktop, bindfs and FUSE"))
    struct OfficeVariants {
        @Test(arguments: [
            "formats", "asking", "readers", "refusals", "passwords", "under_dialogs",
            "under_gtk_dialogs", "outages", "no_handle", "autosave",
        ])
        func `a window follows its lock`(scenario: String) async throws {
            try await Lab.play(scenario, of: "office_windows")
        }
    }

    @Suite(.enabled(if: Lab.hasDesktop, "needs the desktop that scripts/test installs"))
    struct DesktopPrograms {
        @Test func `the file manager shows locks`() async throws {
            try await Lab.play("locks", of: "file_manager")
        }

        @Test func `a conflict leads from its notification to a comparison`() async throws {
            try await Lab.play("syncthing", of: "conflicts")
        }
    }
}

extension GuestSuite {
    @Suite struct OfficeOnSMB {
        @Test func `a reader holds no handle, and a take-over carries the text`() async throws {
            try await Lab.play("on_cifs", of: "office_cifs", seconds: 900)
        }
    }
}

extension Lab {
    fileprivate static let hasDesktop =
        hasEditors
        && ["Xvfb", "openbox", "xdotool", "nautilus"].allSatisfy {
            FileManager.default.isExecutableFile(atPath: "/usr/bin/\($0)")
        }
}
