internal import Foundation
public import Testing

extension Trait where Self == ConditionTrait {
    /// Marks a test that a busy machine can fail, or that waits many seconds for a real timer. It
    /// runs only if `BYLINE_TIMED_TESTS` is set. List its target in `scripts/test.d/tiers.sh`.
    public static var timed: Self {
        .enabled(if: isSet("BYLINE_TIMED_TESTS"), "runs in scripts/test --lab")
    }

    /// Marks a test that is too long for a first run, or for a debug build. It runs only if
    /// `BYLINE_LONG_TESTS` is set.
    public static var long: Self {
        .enabled(if: isSet("BYLINE_LONG_TESTS"), "runs in scripts/test --long")
    }
}

private func isSet(_ variable: String) -> Bool {
    ProcessInfo.processInfo.environment[variable] != nil
}
