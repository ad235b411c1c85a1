import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// The board's page in a real browser.
    @Suite(
        .enabled(if: Browser.problem == nil, "needs a browser: \(Browser.problem ?? "")"))
    struct BoardPage {
        /// An article's row.
        func row(_ article: String) -> String { "#rows [data-key=\"\(article)\"]" }

        func press(_ verb: String, _ article: String, in browser: Browser) async throws {
            try await browser.press("\(row(article)) [data-verb=\(verb)]")
        }

        /// Runs `body` with two editors, the first of whom has the board open.
        func withBoard(
            _ body: (_ lab: Lab, _ browser: Browser, _ link: String) async throws -> Void
        ) async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let browser = try await Browser(on: lab[1])
                defer { browser.end() }
                let link = try lab[1].succeed("board", "--print").lastWord
                try browser.open(link)
                try await eventually("the board is live", within: .seconds(10)) {
                    try browser.text("#connection") == "Live"
                }
                try await body(lab, browser, link)
            }
        }

        @Test("the board shows and makes claims, and lists a lost lock first until it is seen")
        func losing() async throws {
            try await withBoard { lab, browser, _ in
                #expect(try !browser.address.contains("code"), "the code left the address")
                let note = "<img src=x onerror=\"document.title='owned'\">"
                try lab[2].succeed("claim", "front-page", "--desk", "politics", "--note", note)
                try await eventually("a colleague's claim appears by itself", within: .seconds(5)) {
                    try browser.text(row("front-page")).contains("Grace on host-2")
                }
                #expect(try browser.text("\(row("front-page")) .note").contains(note))
                #expect(try browser.count("img") == 0, "a note is text")

                try await browser.type("budget", into: "#claim [name=article]")
                try await browser.type("Budget passes", into: "#claim [name=title]")
                try await browser.press("#claim button")
                let lock = try await lab.agreeOnLock(of: "budget", within: .seconds(5))
                #expect(lock.holder.editor == "Ada")
                #expect(try lab[2].succeed("locks").output.contains("Budget passes"))
                try await eventually("the form says so", within: .seconds(5)) {
                    try browser.text("#outcome").contains("You hold budget")
                }

                try lab[2].succeed("take", "budget", "--yes", "--reason", "deadline")
                try await eventually("the loss is told first", within: .seconds(5)) {
                    try browser.text("main section h2") == "Notices and requests"
                        && browser.text("#notices").contains("deadline")
                }
                #expect(try browser.title == "(1) The Daily Example")
                try await browser.press("#notices button")
                try await eventually("it was seen", within: .seconds(5)) {
                    try lab[1].notices("--keep").isEmpty && browser.count("#notices li") == 0
                }
                #expect(try browser.title == "The Daily Example")
                let happened = try browser.texts("#events span")
                #expect(happened.contains { $0.hasPrefix("you lost budget") }, "\(happened)")
                let complaints = try browser.console()
                #expect(complaints == [])
            }
        }

        @Test("the board sends and answers requests for articles")
        func asking() async throws {
            try await withBoard { lab, browser, _ in
                let watch = try await lab[2].watch()
                #expect(try lab[1].claim("story").outcome == "held")
                #expect(try lab[2].claim("other").outcome == "held")
                _ = try await lab.agreeOnLock(of: "story", within: .seconds(5))
                _ = try await lab.agreeOnLock(of: "other", within: .seconds(5))

                try lab[2].succeed("ask", "story", "only a comma", "--within", "5m")
                try await eventually("the question is shown", within: .seconds(5)) {
                    try browser.text("#questions").contains("Grace on host-2 asks you for story")
                }
                #expect(try browser.text("#questions").contains("only a comma"))
                try await browser.type("not before six", into: "#questions input")
                try await browser.press("[data-answer=decline]")
                try await eventually("the asker has the answer", within: .seconds(5)) {
                    try watch.events("answered", "story").first?.message == "not before six"
                }
                try await eventually("the question is gone", within: .seconds(5)) {
                    try browser.count("#questions li") == 0
                }

                try await press("ask", "other", in: browser)
                try await browser.type("for five minutes", into: "#ask-dialog [name=message]")
                try await browser.press("#ask-dialog [type=submit]")
                try await eventually("the holder is asked", within: .seconds(5)) {
                    try watch.events("asked", "other").first?.message == "for five minutes"
                }
                try lab[2].succeed("answer", "other", "--in", "20m", "--message", "after print")
                try await eventually("the answer is shown", within: .seconds(5)) {
                    let text = try browser.text("#notices")
                    return text.contains("other in 20 min") && text.contains("after print")
                }
                try await browser.press("#notices button")
                try await eventually("and was seen", within: .seconds(5)) {
                    try lab[1].notices("--keep").isEmpty && browser.count("#notices li") == 0
                }
                let complaints = try browser.console()
                #expect(complaints == [])
            }
        }

        @Test("a take-over asks for confirmation, and a refused claim is shown in the form")
        func taking() async throws {
            try await withBoard { lab, browser, _ in
                #expect(try lab[2].claim("story").outcome == "held")
                _ = try await lab.agreeOnLock(of: "story", within: .seconds(5))
                try await browser.type("story", into: "#claim [name=article]")
                try await browser.press("#claim button")
                try await eventually("the form says who has it", within: .seconds(5)) {
                    try browser.text("#outcome").contains("Grace on host-2 holds story")
                }
                try await press("take", "story", in: browser)
                #expect(try browser.text("#take-dialog").contains("Grace on host-2"))
                try await browser.type("deadline", into: "#take-dialog [name=reason]")
                try await browser.press("#take-dialog [type=submit]")
                try await eventually("it is taken", within: .seconds(5)) {
                    try browser.text(row("story")).contains("You")
                        && lab[2].notices("--keep").first?.why == "deadline"
                }
                try await press("give", "story", in: browser)
                try await browser.press("#give-dialog [type=submit]")
                try await eventually("it is given back", within: .seconds(5)) {
                    try lab[2].lock("story")?.holder.isSelf == true
                }
                try await press("history", "story", in: browser)
                try await eventually("its history tells", within: .seconds(5)) {
                    try browser.text("\(row("story")) .past").contains("taken over by you")
                }
            }
        }

        @Test("a cut-off machine shows a warning, and its locks as unverified")
        func cutOff() async throws {
            try await withBoard { lab, browser, _ in
                #expect(try lab[1].claim("story").outcome == "held")
                _ = try await lab.agreeOnLock(of: "story", within: .seconds(5))
                try lab.unplug(1)
                try await eventually("the page doubts", within: .seconds(15)) {
                    let said = try browser.texts("#warnings li").joined()
                    return try said.contains("cannot reach any other member")
                        && said.contains("cannot confirm that you still hold story")
                        && browser.text("\(row("story")) .state") == "unverified"
                }
                #expect(try browser.title.hasPrefix("(2) "))
                try lab.plug(1)
                try await eventually("and is sure again", within: .seconds(15)) {
                    try browser.count("#warnings li") == 0
                        && browser.text("\(row("story")) .state") == "held"
                }
            }
        }

        @Test("ten visible windows share one event stream, and each can claim")
        func windows() async throws {
            try await withBoard { lab, browser, _ in
                for number in 2...10 {
                    let link = try lab[1].succeed("board", "--print").lastWord
                    try await browser.openWindow()
                    try browser.open(link)
                    try await eventually("window \(number) is live", within: .seconds(10)) {
                        try browser.text("#connection") == "Live"
                    }
                }
                try lab[2].succeed("claim", "story")
                for (number, window) in try browser.windows().enumerated() {
                    try browser.show(window)
                    try await eventually("each window hears of it", within: .seconds(5)) {
                        try browser.text("#events").contains("Grace on host-2 claimed story")
                            && browser.text("#connection") == "Live"
                    }
                    try await browser.type("own-\(number)", into: "#claim [name=article]")
                    try await browser.press("#claim button")
                    try await eventually("each window claims", within: .seconds(5)) {
                        try browser.text("#outcome").contains("You hold own-\(number)")
                    }
                }
                let streams = try lab[1].run(
                    "sh", "-c", "ss -Htn state established 'sport = :7948' | wc -l")
                #expect(Int(streams.lastWord) ?? 99 <= 6, "\(streams)")
            }
        }

        @Test("the board reconnects after a daemon restart, and lists the missed changes")
        func restart() async throws {
            try await withBoard { lab, browser, _ in
                #expect(try lab[1].claim("story").outcome == "held")
                #expect(try lab[1].claim("mine").outcome == "held")
                _ = try await lab.agreeOnLock(of: "mine", within: .seconds(5))
                try lab[2].succeed("claim", "old")
                try lab[2].succeed("claim", "kept")
                try await eventually("all are shown", within: .seconds(5)) {
                    try browser.text(row("story")).contains("You")
                        && browser.count(row("old")) + browser.count(row("kept")) == 2
                }
                lab[1].crash()
                try await eventually("the page says that it is alone", within: .seconds(5)) {
                    try browser.text("#away").contains("does not answer")
                        && browser.count("\(row("story")) button:enabled") == 0
                }
                #expect(try browser.text(row("story")).contains("You"), "the last known stays")
                try lab[2].succeed("release", "old")
                try lab[2].succeed("claim", "new")
                try lab[2].succeed("take", "mine", "--yes")
                try await lab[1].start()
                try await eventually("it is back by itself", within: .seconds(15)) {
                    try browser.text("#connection") == "Live" && browser.count("#away[hidden]") == 1
                }
                try await eventually("it tells what was missed, once", within: .seconds(15)) {
                    let told = try browser.texts("#events span")
                    return told.filter { $0.contains("The daemon restarted") }.count == 1
                        && told.filter { $0.hasPrefix("new is held by Grace on host-2") }.count == 1
                        && told.filter { $0 == "old is free" }.count == 1
                }
                let told = try browser.texts("#events span")
                // A page that reconnects before the daemon has synced also sees it unverified.
                let kept = told.filter { $0.contains("kept") && !$0.contains("verified") }
                #expect(kept.count == 1, "\(told)")
                #expect(told.filter { $0.contains("you lost mine") }.count == 1, "\(told)")
                #expect(!told.contains { $0.hasPrefix("mine is") }, "it was told as a loss")
                try await press("release", "story", in: browser)
                try await eventually("it can be used", within: .seconds(5)) {
                    try lab[1].lock("story") == nil
                }
            }
        }

        @Test("a link opens the board only once")
        func letIn() async throws {
            try await withBoard { _, browser, link in
                try await browser.openWindow()
                try browser.open(link)
                try await eventually("a used link is refused", within: .seconds(5)) {
                    try browser.text("#away").contains("Could not open the board with this link")
                }
                #expect(try browser.count("#board[hidden]") == 1)
            }
        }
    }
}
