package import BylineClient
internal import FoundationEssentials
internal import HelperPrograms

/// Opens a file or a link in the desktop's program for it.
package enum Desktop {
    /// How long to wait for xdg-open to fail before assuming that it succeeded.
    private static let failureTime = Duration.seconds(3)

    package static func open(_ url: String, with program: String = "a browser")
        async throws(Obstacle)
    {
        let environment = ProcessInfo.processInfo.environment
        guard ["DISPLAY", "WAYLAND_DISPLAY"].contains(where: { environment[$0]?.isEmpty == false })
        else { throw Obstacle("no desktop was found (DISPLAY and WAYLAND_DISPLAY are not set)") }
        switch await statusOfOpener(url) {
        case 0: return
        case 127: throw Obstacle("xdg-open is not installed (it is part of xdg-utils)")
        default: throw Obstacle("xdg-open could not open \(program)")
        }
    }

    /// Returns the exit status of xdg-open, or 0 if it is still running after the timeout. Some
    /// openers run as long as the browser does.
    private static func statusOfOpener(_ url: String) async -> Int32 {
        await withTaskGroup(of: Int32.self) { group in
            group.addTask { await HelperProgram.run(["xdg-open", url]) }
            group.addTask {
                try? await Task.sleep(for: failureTime)
                return 0
            }
            defer { group.cancelAll() }
            return await group.next() ?? 0
        }
    }
}
