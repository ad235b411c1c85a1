import Testing

/// Tests with real daemons, avahi-daemons and kernel networking; see `scripts/lab`. A lab runs one
/// test at a time, and `scripts/test` gives each suite its own process and lab.
@Suite(
    .serialized,
    .enabled(if: Lab.isAvailable, "needs root, and a machine that allows network namespaces"),
    .timeLimit(.minutes(6)))
enum LabSuite {}
