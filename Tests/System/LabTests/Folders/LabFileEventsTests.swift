import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// The real programs make the file events on which the simulator of documents is built.
    @Suite(.enabled(if: Lab.hasEditors, "needs the editors that scripts/test installs"))
    struct FileEvents {
        @Test("real text editors still cause the file events that were recorded from them")
        func editors() async throws {
            try await Lab.withFolder("--copy") { ada, _ in
                let vimKeys = ["A More.", "Escape", ":w", "Enter"]
                let programs = [
                    (
                        "vim", "vim -u NONE -N -i NONE --cmd 'set updatetime=999999'", vimKeys,
                        [":q", "Enter"]
                    ),
                    ("neovim", "nvim --clean -n", vimKeys, [":q", "Enter"]),
                    ("nano", "nano --locking", ["More. ", "C-s"], ["C-x"]),
                    ("emacs", "emacs -nw -Q", ["More. ", "C-x", "C-s"], ["C-x", "C-c"]),
                ]
                for (name, command, work, quit) in programs {
                    try ada.sh("echo Draft. > story.md; rm -f story.md~")
                    try await ada.expectFileEvents(of: name) {
                        let terminal = try Terminal(ada, command + " story.md")
                        try await terminal.shows("Draft.")
                        for key in work { try terminal.type(key) }
                        try await eventually("it is saved") {
                            try ada.text(of: "story.md").contains("More.")
                        }
                        if name == "vim" {
                            try await ada.sees("Ada", holding: "story.md", as: "saved")
                        }
                        for key in quit { try terminal.type(key) }
                    }
                }
                try await ada.expectFileEvents(of: "sed") {
                    try ada.sh("sed -i s/More/Less/ story.md")
                }
                try ada.sh("git init -q .; git add story.md; echo Changed > story.md")
                try await ada.expectFileEvents(of: "git") { try ada.sh("git checkout -q story.md") }

                let office = try Office(ada)
                defer { office.kill() }
                try await office("new")
                try await office("save-as", ada.path("story.odt"))
                try await office("close")
                try await ada.expectFileEvents(of: "libreOffice") {
                    for (verb, argument) in [
                        ("open", ada.path("story.odt")), ("type", "More."), ("save", ""),
                        ("close", ""),
                    ] {
                        try await office(verb, argument)
                    }
                }
            }
        }
    }
}

extension Workstation {
    /// Compares the changes in the folder with a section of `file-events.txt`.
    func expectFileEvents(of section: String, during work: () async throws -> Void) async throws {
        let recorded = try Command.text(
            of: Command.root.appendingPathComponent("Tests/Editing/DocumentsTests/file-events.txt"))
        let expected = recorded.split(separator: "\n").drop { $0 != "# " + section }.dropFirst()
            .prefix { $0.first != "#" }
        let output = URL(fileURLWithPath: "\(home)/events-\(UUID().uuidString)")
        let script =
            #"exec /usr/bin/python3 "$(dirname "$(command -v byline)")/file_events.py" "$0" > "$1""#
        let recorder = try start(["sh", "-c", script, folder, output.path])
        defer { recorder.send(SIGKILL) }
        try await eventually("it records") { try Command.text(of: output).hasPrefix("ready") }
        try await work()
        try await eventually("\(section) makes the recorded events", within: .seconds(60)) {
            let lines = try Command.text(of: output).replacing("odt", with: "md").split(
                separator: "\n"
            ).dropFirst()
            // The kernel merges repeated events only while nobody reads them.
            let events = zip(lines, [""] + lines).filter { $0 != $1 }.map(\.0)
            guard events.elementsEqual(expected) else {
                throw NotAsExpected(description: "\(events)")
            }
            return true
        }
    }
}
