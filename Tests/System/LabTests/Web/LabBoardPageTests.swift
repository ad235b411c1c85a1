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

        /// The cards of the strip that have not ended.
        let cards = ".card:not([data-kind=ended])"

        /// Chooses an act in a row's menu.
        func choose(_ verb: String, _ article: String, in browser: Browser) async throws {
            try await browser.press("\(row(article)) .more")
            try await browser.press(".menu [data-verb=\(verb)]")
        }

        func reserve(_ article: String, title: String = "", in browser: Browser) async throws {
            try await browser.type(article, into: "#find")
            try await browser.press("#reserve")
            try await browser.type(title, into: "dialog [name=title]")
            try await browser.press("dialog [type=submit]")
            try await eventually("the page says so") {
                try browser.text("#outcome").contains("You now hold \(article)")
            }
        }

        /// The lines of the log under Details, which need not be open.
        func events(in browser: Browser) throws -> [String] {
            try browser.finish(
                """
                arguments[0]([...document.querySelectorAll("#events span")]
                  .map((one) => one.textContent))
                """)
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
                    try browser.showsLiveBoard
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
                try await eventually("a colleague's claim appears by itself") {
                    try browser.text(row("front-page")).contains("Grace, since")
                }
                #expect(try browser.text("\(row("front-page")) .state").contains(note))
                #expect(try browser.count("img") == 0, "a note is text")

                try await reserve("budget", title: "Budget passes", in: browser)
                let lock = try await lab.agreeOnLock(of: "budget", within: .seconds(5))
                #expect(lock.holder.editor == "Ada")
                #expect(try lab[2].succeed("locks").output.contains("Budget passes"))

                try lab[2].succeed("take", "budget", "--yes", "--reason", "deadline")
                try await eventually("the loss is told first") {
                    try browser.text(cards).contains("deadline")
                }
                #expect(try browser.title == "(1) The Daily Example")
                try await browser.press(".card [data-verb=seen]")
                try await eventually("it was seen") {
                    try lab[1].notices("--keep").isEmpty && browser.count(cards) == 0
                }
                #expect(try browser.title == "The Daily Example")
                let happened = try events(in: browser)
                #expect(
                    happened.contains { $0.hasPrefix("budget: Grace took over") }, "\(happened)")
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
                try await eventually("the question is shown") {
                    try browser.text(cards).contains("Grace would like story")
                }
                #expect(try browser.text(cards).contains("only a comma"))
                try await browser.press(".card [data-verb=reply]")
                try await browser.type("not before six", into: "dialog [name=message]")
                try await browser.press("dialog [type=submit]")
                try await eventually("the asker has the answer") {
                    try watch.events("answered", "story").first?.message == "not before six"
                }
                try await eventually("the question is gone") {
                    try browser.count(cards) == 0
                }

                try await browser.press("\(row("other")) [data-verb=ask]")
                try await browser.type("for five minutes", into: "dialog [name=message]")
                try await browser.press("dialog [type=submit]")
                try await eventually("the holder is asked") {
                    try watch.events("asked", "other").first?.message == "for five minutes"
                }
                try lab[2].succeed("answer", "other", "--in", "20m", "--message", "after print")
                try await eventually("the answer is shown") {
                    let text = try browser.text(cards)
                    return text.contains("other in 20 min") && text.contains("after print")
                }
                try await browser.press(".card [data-verb=seen]")
                try await eventually("and was seen") {
                    try lab[1].notices("--keep").isEmpty && browser.count(cards) == 0
                }
                let complaints = try browser.console()
                #expect(complaints == [])
            }
        }

        @Test("the board confirms a take-over, gives the article back, and shows its history")
        func taking() async throws {
            try await withBoard { lab, browser, _ in
                #expect(try lab[2].claim("story").outcome == "held")
                _ = try await lab.agreeOnLock(of: "story", within: .seconds(5))
                try await choose("take", "story", in: browser)
                #expect(try browser.text("dialog").contains("Grace has had it since"))
                try await browser.type("deadline", into: "dialog [name=reason]")
                try await browser.press("dialog [type=submit]")
                try await eventually("it is taken") {
                    try browser.count("\(row("story"))[data-group=yours]") == 1
                        && lab[2].notices("--keep").first?.why == "deadline"
                }
                try await choose("give", "story", in: browser)
                try await browser.press("dialog [type=submit]")
                try await eventually("it is given back") {
                    try lab[2].lock("story")?.holder.isSelf == true
                }
                try await choose("history", "story", in: browser)
                try await eventually("its history tells") {
                    try browser.text("dialog .past").contains("taken over by you")
                }
            }
        }

        @Test("a cut-off machine says so, and that its locks are not confirmed")
        func cutOff() async throws {
            try await withBoard { lab, browser, _ in
                #expect(try lab[1].claim("story").outcome == "held")
                _ = try await lab.agreeOnLock(of: "story", within: .seconds(5))
                try lab.unplug(1)
                try await eventually("the page doubts", within: .seconds(15)) {
                    try browser.text("#status").contains("Offline")
                        && browser.text("\(row("story")) .state") == "not confirmed"
                }
                #expect(try browser.title.hasPrefix("(!) "))
                try lab.plug(1)
                try await eventually("and is sure again", within: .seconds(15)) {
                    try !browser.text("#status").contains("Offline")
                        && browser.text("\(row("story")) .state").hasPrefix("since")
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
                        try browser.showsLiveBoard
                    }
                }
                try lab[2].succeed("claim", "story")
                for (number, window) in try browser.windows().enumerated() {
                    try browser.show(window)
                    try await eventually("each window hears of it") {
                        try events(in: browser).contains("Grace claimed story.")
                            && browser.showsLiveBoard
                    }
                    try await reserve("own-\(number)", in: browser)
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
                try await eventually("all are shown") {
                    try browser.count("\(row("story"))[data-group=yours]") == 1
                        && browser.count(row("old")) + browser.count(row("kept")) == 2
                }
                lab[1].crash()
                try await eventually("the page says that it is alone") {
                    try browser.text("#status").contains("Byline is not running")
                        && browser.count("\(row("story")) button:enabled") == 0
                }
                #expect(
                    try browser.count("\(row("story"))[data-group=yours]") == 1,
                    "the last known stays")
                try lab[2].succeed("release", "old")
                try lab[2].succeed("claim", "new")
                try lab[2].succeed("take", "mine", "--yes")
                try await lab[1].start()
                try await eventually("it is back by itself", within: .seconds(15)) {
                    try browser.showsLiveBoard
                }
                try await eventually("it tells what was missed, once", within: .seconds(15)) {
                    let told = try events(in: browser)
                    return told.filter { $0.contains("Byline restarted") }.count == 1
                        && told.filter { $0.hasPrefix("new is held by Grace") }.count == 1
                        && told.filter { $0 == "old is free." }.count == 1
                }
                let told = try events(in: browser)
                // A page that reconnects before the daemon has synced also sees it unverified.
                let kept = told.filter {
                    $0.contains("kept") && !$0.contains("verified") && !$0.contains("confirmed")
                }
                #expect(kept.count == 1, "\(told)")
                #expect(told.filter { $0.contains("mine: Grace took over") }.count == 1, "\(told)")
                #expect(!told.contains { $0.hasPrefix("mine is") }, "it was told as a loss")
                try await browser.press("\(row("story")) [data-verb=release]")
                try await eventually("it can be used") {
                    try lab[1].lock("story") == nil
                }
            }
        }

        @Test("a link opens the board only once")
        func letIn() async throws {
            try await withBoard { _, browser, link in
                try await browser.openWindow()
                try browser.open(link)
                try await eventually("a used link is refused") {
                    try browser.text("#gate").contains("has been used")
                }
                #expect(try browser.count("#board[hidden]") == 1)
                try await browser.openWindow()
                try browser.open(String(link.prefix { $0 != "#" }))
                try await eventually("a bookmark leads to the menu") {
                    try browser.text("#gate").contains("Choose Byline in the application menu")
                }
            }
        }
    }
}
