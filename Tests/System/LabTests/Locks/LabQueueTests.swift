import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct Queue {
        private static let article = "front-page"

        /// Runs `body` once all hosts know that Ada holds the article.
        private func held(_ body: (Lab) async throws -> Void) async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace", "Linus"]) { lab in
                #expect(try lab[1].claim(Self.article).outcome == "held")
                _ = try await lab.agreeOnLock(of: Self.article, within: .promptly)
                try await body(lab)
            }
        }

        /// Joins the line on a host, and waits until Ada sees it at that position.
        private func inLine(_ host: Host, at place: Int, _ lab: Lab) async throws -> Background {
            let waiting = try Background(host, "claim", Self.article, "--wait", "60s", "--json")
            try await eventually("\(host) is number \(place) in line", within: .seconds(5)) {
                let line = try lab[1].lock(Self.article)?.line ?? []
                return line.count == place
                    && waiting.said.contains("you are number \(place) in line")
            }
            return waiting
        }

        private func holder(_ lab: Lab, is editor: String) async throws {
            try await eventually("\(editor) has it everywhere", within: .promptly) {
                try lab.hosts.allSatisfy { try $0.lock(Self.article)?.holder.editor == editor }
            }
        }

        @Test("unwait, Ctrl-C, kill -9 and a timeout each remove an editor from the line")
        func leaving() async throws {
            try await held { lab in
                let unwaited = try await inLine(lab[2], at: 1, lab)
                #expect(try lab[2].byline("unwait", Self.article).status == 0)
                let left = try await unwaited.end()
                #expect(left.status == 3 && left.errors.contains("left the line"), "\(left)")
                #expect(try lab[2].byline("unwait", Self.article).status == 3)

                let interrupted = try await inLine(lab[2], at: 1, lab)
                interrupted.send(SIGINT)
                #expect(try await interrupted.end().status == 128 + SIGINT)
                try await eventually("nobody waits", within: .promptly) {
                    try lab[1].lock(Self.article)?.line.isEmpty == true
                }
                #expect(
                    try lab[2].byline("claim", Self.article, "--wait", "1s").status == 3)
                #expect(try lab[2].lock(Self.article)?.line.isEmpty == true)

                let killed = try await inLine(lab[2], at: 1, lab)
                let linus = try await inLine(lab[3], at: 2, lab)
                killed.send(SIGKILL)
                try await eventually("it is out of the line", within: .seconds(12)) {
                    try lab[1].lock(Self.article)?.line.map(\.who.editor) == ["Linus"]
                }
                _ = try lab[1].release(Self.article)
                #expect(try await linus.end().status == 0)
                try await holder(lab, is: "Linus")
            }
        }

        @Test("claim --wait reports its place, and keeps it when its daemon restarts")
        func crashes() async throws {
            try await held { lab in
                let grace = try await inLine(lab[2], at: 1, lab)
                let linus = try await inLine(lab[3], at: 2, lab)
                lab[2].crash()
                try await lab[2].start()
                try await eventually("Grace has kept her place", within: .seconds(5)) {
                    try lab[3].lock(Self.article)?.line.map(\.who.editor) == ["Grace", "Linus"]
                }
                try lab[1].succeed("release", Self.article)
                let got = try await grace.end(within: .generous)
                #expect(try got.status == 0 && got.decoded(as: LockAnswer.self).outcome == "held")
                try await holder(lab, is: "Grace")
                try await eventually("Linus is told that he has moved up") {
                    linus.said.contains("you are number 1 in line")
                }
                #expect(linus.isRunning)
                linus.send(SIGTERM)
                _ = try await linus.end()
            }
        }

        @Test("byline edit waits in the same line as byline claim")
        func edit() async throws {
            try await held { lab in
                let grace = try Editing(lab[2], Self.article)
                try await eventually("she waits", within: .promptly) {
                    grace.said.contains("you are number 1 in line")
                }
                let linus = try await inLine(lab[3], at: 2, lab)
                _ = try lab[1].release(Self.article)
                try await grace.begun()
                grace.send(SIGTERM)
                #expect(try await grace.end() == .exit(5))
                #expect(try await linus.end().status == 0)
            }
        }

        @Test("ask --wait ends with the answer, even one given while its daemon was down")
        func answeredMeanwhile() async throws {
            try await held { lab in
                let asking = try Background(
                    lab[2], "ask", Self.article, "--within", "10m", "--wait")
                try await eventually("Ada is asked, and Grace told so", within: .seconds(5)) {
                    try lab[1].lock(Self.article)?.line.map(\.asks) == [true]
                        && asking.said.contains("you asked Ada")
                }
                lab[2].crash()
                try lab[1].succeed("answer", Self.article, "--decline")
                try await lab[2].start()
                let answered = try await asking.end(within: .seconds(10))
                #expect(answered.status == 3, "\(answered)")
                #expect(asking.said.contains("declines to hand over front-page"), "\(asking.said)")
                try await eventually("it is stored") { try !lab[2].notices("--keep").isEmpty }
                #expect(try lab[2].notices().map(\.answer) == ["decline"], "printing is not seeing")
                try await eventually("nobody waits any more", within: .seconds(15)) {
                    try lab[1].lock(Self.article)?.line.isEmpty == true
                }
                #expect(try lab[2].lock(Self.article)?.holder.editor == "Ada")

                let linus = try Background(lab[3], "ask", Self.article, "--wait", "--json")
                try await eventually("Linus asks") {
                    try lab[1].lock(Self.article)?.line.map(\.asks) == [true]
                }
                try lab[1].succeed("answer", Self.article, "--give")
                #expect(try await linus.end().status == 0)
            }
        }
    }
}
