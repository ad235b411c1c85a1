import BylineClient
import Testing

@testable import LocalAPI

@Suite struct WebOriginTests {
    @Test(arguments: [
        "https://cms.example", "http://localhost:8080", "http://192.168.1.7",
        "https://[2001:db8::1]:8443", "https://xn--zeitung-b2a.example", "http://cms:65535",
    ])
    func `an origin in the form that browsers send is accepted`(text: String) throws {
        #expect(try WebOrigin(text).description == text)
    }

    @Test(arguments: [
        ("https://cms.example/", "slash"), ("https://cms.example/board", "slash"),
        ("cms.example", "http://"), ("*", "http://"), ("null", "http://"), ("", "http://"),
        ("ftp://cms.example", "http://"), ("HTTPS://cms.example", "http://"),
        ("https://CMS.example", "lower-case"), ("https://zeitung.\u{E4}", "lower-case"),
        ("https://*.example", "lower-case"), ("https://", "lower-case"),
        ("https://:1", "lower-case"),
        ("https://user@cms.example", "lower-case"), ("https://cms.example:443", "browsers omit"),
        ("http://cms.example:80", "browsers omit"),
        ("http://cms.example:", "its port is not a number"),
        ("http://cms.example:0", "its port is not a number"),
        ("http://cms.example:65536", "its port is not a number"),
        ("http://cms.example:08080", "its port is not a number"),
        ("http://cms.example:x", "its port is not a number"),
        ("http://[::1", "bracket"), ("http://[::1]x", "its port is not a number"),
        ("https://a https://b", "slash"),
    ])
    func `an invalid origin is rejected with the cause`(text: String, cause: String) {
        let error = #expect(throws: Obstacle.self) { try WebOrigin(text) }
        #expect(error?.description.contains(cause) == true, "\(error.debugDescription)")
        #expect(error?.description.contains("https://cms.example") == true)
    }
}
