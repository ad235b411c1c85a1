import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct DoctorFolders {
        @Test func `a colleague with an old release is named, and still shares locks`() async throws
        {
            try await Lab.withFolder("--share") { ada, grace in
                // The same daemon, but with the old number: building a release takes too long.
                let current = try grace.host.succeed("--version").lastWord
                let old = grace.home
                // A number of another length would shift the rest of the program.
                let number = "0.\(String(repeating: "0", count: current.count - 5))5.0"
                try await grace.host.stop()
                try grace.sh(
                    #"LC_ALL=C sed "s/$1/$2/g" "$(command -v bylined)" > ~/bylined"#
                        + "; chmod +x ~/bylined", current.replacing(".", with: #"\."#), number)
                grace.host.environment += ["env", "PATH=\(old)"]
                try await grace.host.start()
                try await ada.host.awaitFindings("(mixed-versions)")
                let status = try ada.sh("byline status --json")
                #expect(status.contains("unsupportedMember") && status.contains("Byline \(number)"))
                #expect(status.contains(#""state":"protected""#))
                #expect(try grace.host.claim("story", "--wait", "20s").outcome == "held")
                #expect(try ada.host.claim("story").outcome == "refused")
            }
        }

        @Test func `a missing folder is a note for an editor, and a problem for a host`()
            async throws
        {
            try await Lab.withFolder("--share") { ada, _ in
                try ada.sh("byline folder remove .")
                try await ada.host.awaitFinding("(unprotected)")
                try ada.sh("byline seats enable")
                #expect(try await ada.host.awaitFinding("guest-problem").fix.contains("Articles"))
                #expect(try ada.sh("byline folder decline Articles").contains("You have declined"))
                try await ada.host.awaitFindings()
            }
        }

        @Test
        func `another python3 on PATH is reported only if the LibreOffice extension is installed`()
            async throws
        {
            try await Lab.withFolder("--share") { ada, _ in
                try ada.sh(#"ln -s /usr/bin/python3 "$HOME""#)
                ada.host.environment += ["sh", "-c", #"PATH=$HOME:$PATH; exec "$@""#, "-"]
                try await ada.host.awaitFindings()
                try ada.host.sh(
                    "cd /usr/lib/libreoffice/share", "mount -t tmpfs none .",
                    #"mkdir -p "$PWD/extensions/byline""#)
                #expect(
                    try await ada.host.awaitFinding("libreoffice-python").cause.hasPrefix(ada.home))
            }
        }
    }
}
