import BylineClient
import LocalAPI
import Testing

@Suite struct ListenAddressTests {
    @Test(arguments: [
        ("7949", "127.0.0.1:7949"), ("0.0.0.0:1", "0.0.0.0:1"), ("[::1]:65535", "[::1]:65535"),
    ])
    func `a port alone means loopback`(text: String, address: String) throws {
        #expect(try ListenAddress(text).description == address)
    }

    @Test(arguments: [
        "", "0", "65536", "-1", "true", ":7949", "10.0.0.5", "10.0.0:7949", "localhost:7949",
        "::1:7949", "[::1]", "http://10.0.0.5:7949",
    ])
    func `an invalid listen address is refused with examples`(text: String) {
        let error = #expect(throws: Obstacle.self) { try ListenAddress(text) }
        #expect(error?.description.contains("10.0.0.5:7949") == true)
    }
}
