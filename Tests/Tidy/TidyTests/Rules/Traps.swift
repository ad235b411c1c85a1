extension Rule {
    static let traps = Rule(
        "the sources do not trap or bypass structured concurrency",
        in: { $0.isSwift && $0.isSource },
        words: [
            "try!": "throw, or handle the error",
            "as!": "use `as?` and handle nil",
            "fatalError(": "throw; `precondition` if only a programmer can cause it",
            "Task.detached": "use a task group or a service",
            "Thread.sleep": "schedule on the event loop",
            "usleep": "schedule on the event loop",
            "nonisolated(unsafe)": "make it Sendable",
        ])

    static let leftovers = Rule(
        "no leftover markers",
        in: { $0.isSwift || $0.path.hasPrefix("scripts/") || $0.path.hasSuffix(".proto") }
    ) { file, index in
        let markers = ["TO" + "DO", "FIX" + "ME", "XX" + "X", "HA" + "CK"]
        return markers.first(where: file.lines[index].has).map { marker in
            file.finding(index, "`\(marker)` is left over", instead: "do it, or open an issue")
        }
    }

    static let waitsInTests = Rule(
        "tests don't sleep",
        in: { $0.isSwift && $0.isTest && !$0.path.hasSuffix("/Eventually.swift") },
        words: [
            "Task.sleep": "inject the time, or wait for a condition with `eventually`",
            "Thread.sleep": "inject the time, or wait for a condition with `eventually`",
            "usleep": "inject the time, or wait for a condition with `eventually`",
            "sleep(": "inject the time, or wait for a condition with `eventually`",
        ])
}
