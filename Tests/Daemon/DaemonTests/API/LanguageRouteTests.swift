import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

@Suite(.long, .timeLimit(.minutes(3))) struct LanguageRouteTests {
    /// The daemons of these tests share one process, and so must all keep English.
    @Test func `a choice is stored, and an unknown language does not replace it`() async throws {
        let ada = try await TestOffice("Ada").ada
        #expect(try await ada.http("GET /v1/language").contains(#""chosen":null"#))
        _ = try await ada.http("POST /v1/language", body: #"{"language":"en"}"#)
        let refusal = try await ada.http("POST /v1/language", body: #"{"language":"xx"}"#)
        #expect(refusal.hasPrefix("HTTP/1.1 400"))
        #expect(try await ada.http("GET /v1/language").contains(#""chosen":"en""#))
        #expect(try await ada.client.status().language == "en")
    }
}
