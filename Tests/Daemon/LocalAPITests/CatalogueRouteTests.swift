import APITestSupport
import Testing

@Suite(.timeLimit(.minutes(3))) struct CatalogueRouteTests {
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
