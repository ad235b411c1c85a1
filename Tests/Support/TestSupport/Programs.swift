public import Foundation

/// The builds of `byline` and `bylined` that tests run.
public enum Programs {
    /// The directory in `BYLINE_BIN`, where `scripts/test --all` has built the shipped programs.
    public static let chosenDirectory = ProcessInfo.processInfo.environment["BYLINE_BIN"]
        .flatMap { $0.isEmpty ? nil : URL(fileURLWithPath: $0, isDirectory: true) }

    /// The chosen directory, or else the one in which the tests were built.
    public static let directory =
        chosenDirectory
        ?? URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
        .deletingLastPathComponent()
}
