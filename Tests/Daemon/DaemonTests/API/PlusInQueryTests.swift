import APITestSupport
import BylineClient
import NIOCore
import TestSupport
import Testing

@testable import LocalAPI

/// Queries as Python's `urlencode` and `URLSearchParams` write them, and as released programs do.
@Suite(.long, .timeLimit(.minutes(3))) struct PlusInQueryTests {
    private let ada: TestDaemon

    init() async throws {
        ada = try await TestOffice("Ada King").machines[0]
        try await ada.claim("front page") {
            $0.desk = "local news"
            $0.title = "Blank"
        }
        try await ada.claim("front+page") {
            $0.desk = "local+news"
            $0.title = "Plus"
        }
        try await ada.claim("match") {
            $0.desk = "sports desk"
            $0.title = "Other"
        }
    }

    private func titles(in response: String) -> [String] {
        ["Blank", "Plus", "Other"].filter { response.contains("\"\($0)\"") }
    }

    @Test func `a bare plus matches a blank and a plus, and an escaped one only itself`()
        async throws
    {
        let cases = [
            "locks?desk=local+news": ["Blank", "Plus"],
            "locks?desk=local%2Bnews": ["Plus"],
            "locks?desk=local%20news": ["Blank"],
            "history?article=front+page": ["Blank", "Plus"],
            "history?article=front+page&desk=local%2Bnews": ["Plus"],
            "history?desk=sports+desk": ["Other"],
            "history?editor=Ada+King": ["Blank", "Plus", "Other"],
            "history?desk=sports+desk&since=2020-01-01T00:00:00+01:00": ["Other"],
        ]
        for (target, expected) in cases {
            #expect(titles(in: try await ada.http("GET /v1/\(target)")) == expected, "\(target)")
        }
        #expect(try await ada.http("GET /v1/presence?desk=sports+desk").contains("match"))
    }

    @Test(arguments: ["article=front+page", "desk=local+news"])
    func `an event stream reads a bare plus in both ways`(query: String) async throws {
        let response = try await RawConnection.open(ada.home.socket) { inbound, outbound in
            let request = RawConnection.request("GET /v1/events?\(query)")
            try await outbound.write(ByteBuffer(string: request))
            var text = ""
            while !text.contains("caughtUp"), let chunk = try await inbound.next() {
                text += String(buffer: chunk)
            }
            return text
        }
        #expect(titles(in: response) == ["Blank", "Plus"])
    }
}
