import Foundation
import TestSupport
import Testing

/// Runs a file of `Tests/System/LabTests/redux` with Node on Ada's host. The file starts her
/// daemon.
private func runNodeTests(_ file: String, _ arguments: String...) async throws {
    try await Lab.with(hosts: 2) { lab in
        try await lab.found(["Ada", "Grace"])
        try await lab[2].start()
        let run = try await Command(
            [
                "timeout", "170", "scripts/lab", "exec", "1", "env",
                "GRACE_HOME=\(lab[2].home.path)", "node", "Tests/System/LabTests/redux/\(file)",
            ] + arguments, in: Command.root, environment: Command.environment(lab: lab.name)
        ).result()
        #expect(run.status == 0, "\(run.output)\(run.errors)")
    }
}

/// Skips a test unless these of Debian's Node packages and programs are installed.
private func needs(node packages: String..., programs: String...) -> ConditionTrait {
    let paths =
        packages.map { "/usr/share/nodejs/\($0)" } + (programs + ["node"]).map { "/usr/bin/\($0)" }
    return .enabled(
        if: paths.allSatisfy(FileManager.default.fileExists(atPath:)),
        "needs \(paths.joined(separator: ", "))")
}

private let hasWidgets = [
    "\(Command.root.path)/.build/django/packages", "/usr/share/javascript/codemirror",
    "/usr/share/javascript/bootstrap5",
].allSatisfy(FileManager.default.fileExists)

extension LabSuite {
    /// `byline-redux.js` in Node, against real daemons.
    @Suite(needs(node: "redux")) struct ReduxClient {
        @Test("once it settles, the Redux client holds exactly the articles that the app wants")
        func reconciliation() async throws { try await runNodeTests("reconcile.test.mjs") }

        @Test("the Redux client handles saves, restarts and app actions with real daemons")
        func daemon() async throws { try await runNodeTests("daemon.test.mjs") }

        @Test("the socket loses no event in silence, and a corrected clock ends no tenure")
        func socket() async throws { try await runNodeTests("socket.test.mjs") }
    }

    /// `byline-redux.js` in the tabs of real browsers.
    @Suite(needs(node: "redux", "ws", "react", "react-dom", programs: "chromium", "firefox-esr"))
    struct ReduxTabs {
        @Test("React, stale tabs and permissions work in Chromium")
        func tabs() async throws { try await runNodeTests("tabs.test.mjs") }

        @Test("locks are right throughout the page lifecycle in Chromium")
        func lifecycle() async throws { try await runNodeTests("lifecycle.test.mjs") }

        @Test("in Firefox, another tab takes over the event stream when its reader closes")
        func firefox() async throws { try await runNodeTests("firefox.test.mjs") }
    }

    /// `<byline-lock>` around CodeMirror, TinyMCE, Select2 and a Bootstrap dialog.
    @Suite(
        needs(node: "ws", programs: "chromium", "firefox-esr"),
        .enabled(if: hasWidgets, "needs Django, CodeMirror and Bootstrap"))
    struct Widgets {
        @Test(arguments: ["Chromium", "Firefox"])
        func `a form misses no change, and a locked one can only be read`(browser: String)
            async throws
        {
            try await runNodeTests("widgets.test.mjs", browser)
        }
    }

    /// `byline.open` with TinyMCE, and its drafts in IndexedDB.
    @Suite(
        needs(node: "ws", programs: "chromium", "firefox-esr"),
        .enabled(if: hasWidgets, "needs Django, CodeMirror and Bootstrap"))
    struct OpenArticles {
        @Test(arguments: ["Chromium", "Firefox"])
        func `her words survive take-overs, reloads and crashes`(browser: String) async throws {
            try await runNodeTests("open.test.mjs", browser)
        }
    }

    /// It takes every core, so `scripts/test` runs it after all other suites.
    @Suite(needs(node: "redux", "ws", programs: "chromium")) struct ManyTabs {
        @Test("50 tabs that open under CPU load all get their article")
        func manyTabs() async throws { try await runNodeTests("many-tabs.test.mjs") }
    }
}
