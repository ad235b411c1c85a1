import Foundation
import Testing

extension LabSuite {
    /// LibreOffice with the extension, in two real windows.
    @Suite(.enabled(if: Lab.hasDesktop, "needs the desktop that scripts/test installs"))
    struct OfficeHandover {
        @Test(arguments: ["on_share", "with_syncthing", "kills"])
        func `a hand-over between two LibreOffice windows loses no unsaved text`(scenario: String)
            async throws
        {
            try await Lab.play(scenario, of: "office_windows")
        }
    }

    /// A holder has five seconds for several stores, so these need the machine for themselves.
    @Suite(.enabled(if: Lab.hasDesktop, "needs the desktop that scripts/test installs"))
    struct OfficeSafety {
        @Test(arguments: ["second_sheet", "new_password", "input_line"])
        func `the extension's saves and reloads lose no sheet, text or unfinished cell input`(
            scenario: String
        ) async throws {
            try await Lab.play(scenario, of: "office_safety")
        }

        @Test(arguments: ["private_cell", "search_field", "place"])
        func `a colleague's action does not move the editor's focus or cursor, or end her input`(
            scenario: String
        ) async throws {
            try await Lab.play(scenario, of: "office_keyboard")
        }
    }

    @Suite(.enabled(if: Lab.hasDesktop && Lab.hasMounts, "needs the desktop, bindfs and FUSE"))
    struct OfficeVariants {
        @Test(arguments: [
            "formats", "asking", "readers", "refusals", "passwords", "outages", "no_handle",
            "autosave", "unknown_api", "first_in",
        ])
        func `a LibreOffice window is editable or read-only as its lock allows`(scenario: String)
            async throws
        {
            try await Lab.play(scenario, of: "office_windows")
        }

        @Test(arguments: ["own_save", "detached_csv", "microsoft_copy"])
        func `before a hand-over saves in another format, the text is kept as OpenDocument`(
            scenario: String
        ) async throws {
            try await Lab.play(scenario, of: "office_safety")
        }

        @Test
        func `a merge waits until the editor's window is saved, and the window shows the result`()
            async throws
        {
            try await Lab.play("merge_beside_window", of: "office_safety")
        }

        @Test(arguments: ["other_program", "dialogs", "changed_while_detached"])
        func `a take-over finishes while the holder is in a dialog or another program`(
            scenario: String
        ) async throws {
            try await Lab.play(scenario, of: "office_keyboard")
        }
    }

    @Suite(
        .enabled(
            if: FileManager.default.fileExists(
                atPath: "/usr/lib/libreoffice/program/libvclplug_kf6lo.so"),
            "needs scripts/release/debian13"))
    struct OfficeDesktops {
        @Test(arguments: ["under_wayland", "under_kde"])
        func `under Wayland and KDE, a hand-over loses no unsaved text`(scenario: String)
            async throws
        {
            try await Lab.play(scenario, of: "office_windows")
        }

        @Test(arguments: ["gnome", "plasma"])
        func `GNOME and Plasma keep, replace and withdraw Byline's notifications`(shell: String)
            async throws
        {
            try await Lab.play(shell, of: "shells", seconds: 400)
        }

        @Test
        func `under KDE, a colleague's request does not interrupt typing in the search field`()
            async throws
        {
            try await Lab.play("search_field_under_kde", of: "office_keyboard")
        }
    }

    @Suite(.enabled(if: Lab.hasDesktop, "needs the desktop that scripts/test installs"))
    struct DesktopPrograms {
        @Test func `the file manager shows locks`() async throws {
            try await Lab.play("locks", of: "file_manager")
        }

        @Test func `Files and notifications follow the daemon's language`() async throws {
            try await Lab.play("files", of: "german")
        }

        @Test func `LibreOffice's bars follow the daemon's language`() async throws {
            try await Lab.play("hand_over", of: "german")
        }

        @Test(.enabled(if: Browser.problem == nil, "needs a browser"))
        func `a sync conflict is resolved into one text, starting from its notification`()
            async throws
        {
            try await Lab.play("syncthing", of: "conflicts")
        }
    }

    /// GNOME Text Editor, which leaves no marker.
    @Suite(.enabled(if: Lab.hasTextEditor && Lab.hasMounts, "needs the desktop, bindfs and FUSE"))
    struct TextEditor {
        @Test(arguments: [
            "overwrite_on_share", "overwrite_with_syncthing", "overwrite_after_stall",
        ])
        func `a save from an old window warns both editors, and the replaced text is kept`(
            scenario: String
        ) async throws {
            try await Lab.play(scenario, of: "text_editor")
        }

        @Test(arguments: ["turns_on_share", "turns_with_syncthing"])
        func `editors who take turns get no notification and no lock`(scenario: String)
            async throws
        {
            try await Lab.play(scenario, of: "text_editor")
        }

        @Test(
            .enabled(if: Lab.hasTracker, "needs Tracker"),
            arguments: ["overwrite_beside_tracker", "cut_beside_tracker"])
        func `a search indexer neither hides an overwrite nor makes one of a cut`(scenario: String)
            async throws
        {
            try await Lab.play(scenario, of: "text_editor")
        }

        @Test func `the first save of a claimed new file on a share is the holder's`() async throws
        {
            try await Lab.play("new_file_on_share", of: "text_editor")
        }
    }

    @Suite(.enabled(if: Lab.hasKate && Lab.hasMounts, "needs the desktop, Kate, bindfs and FUSE"))
    struct DeletedMarkers {
        @Test(arguments: ["nano", "vim", "vim_after_restart", "kate"])
        func `a holder keeps her lock after a colleague's program deletes her marker`(
            program: String
        ) async throws {
            try await Lab.play(program, of: "deleted_markers")
        }

        @Test(arguments: ["emacs_reverts", "emacs_saves_old_buffer"])
        func `after a colleague has stolen her marker, Emacs claims again and its save is judged`(
            scenario: String
        ) async throws {
            try await Lab.play(scenario, of: "deleted_markers")
        }

        @Test func `a change that she undoes while the share is away leaves no lock`() async throws
        {
            try await Lab.play("emacs_undoes_during_stall", of: "deleted_markers")
        }
    }
}

extension GuestSuite {
    @Suite struct OfficeOnSMB {
        @Test
        func `on SMB, a read-only window keeps no file open, and a take-over moves unsaved text`()
            async throws
        {
            try await Lab.play("on_cifs", of: "office_cifs", seconds: 900)
        }
    }
}

extension Lab {
    static let hasDesktop =
        hasEditors
        && ["Xvfb", "openbox", "xdotool", "xterm", "nautilus"].allSatisfy {
            FileManager.default.isExecutableFile(atPath: "/usr/bin/\($0)")
        }

    fileprivate static let hasTextEditor =
        hasDesktop && FileManager.default.isExecutableFile(atPath: "/usr/bin/gnome-text-editor")

    fileprivate static let hasTracker =
        FileManager.default.isExecutableFile(atPath: "/usr/libexec/tracker-miner-fs-3")

    fileprivate static let hasKate =
        hasDesktop && FileManager.default.isExecutableFile(atPath: "/usr/bin/kate")
}
