import APITestSupport
import BylineClient
import Foundation
import Testing

@Suite(.timeLimit(.minutes(3))) struct LanguageRouteTests {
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

    @Test func `a page loads the catalogues without a token`() async throws {
        try await TestServer.runBoard { _, browser in
            for file in ["index.json", "de.json"] {
                let response = try await browser.ask("GET /languages/\(file)")
                #expect(response.body.contains("Deutsch"))
            }
            let unknown = try await browser.ask("GET /languages/xx.json")
            #expect(unknown.status == 404)
        }
    }
}
