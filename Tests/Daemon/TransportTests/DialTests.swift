import Newsroom
import TestSupport
import Testing

@testable import Transport

/// Tests failed dials and the limits on dials.
struct DialTests {
    @Test(.timed)
    func `a dial to a closed port is refused`() async throws {
        let server = try await StrangerServer()
        let endpoint = server.endpoint
        let ada = try Node()
        try await Node.running(ada) {
            // Only now, so that Ada's listener cannot get its port.
            try await server.close()
            for host in ["127.0.0.1", "localhost"] {
                let endpoint = Endpoint(host: host, port: endpoint.port)
                try await ada.call { $0.dial(endpoint) }
                try await eventually("the refusal") {
                    ada.events.contains(.dialFailed(endpoint, .refused))
                }
            }
        }
    }

    @Test(.timed)
    func `an unresolvable host name is reported as unknown`() async throws {
        let ada = try Node()
        try await Node.running(ada) {
            try await ada.call { $0.dial(Endpoint(host: "nobody.invalid", port: 1)) }
            try await eventually("the failure") { ada.dialFailures.count == 1 }
            #expect("\(ada.dialFailures)".contains("nobody.invalid"))
        }
    }

    @Test func `an address on an interface that is gone is unreachable`() async throws {
        let ada = try Node()
        try await Node.running(ada) {
            try await ada.call { $0.dial(Endpoint(host: "fe80::1%gone0", port: 1)) }
            try await eventually("the failure", within: .generous) {
                ada.dialFailures == [.unreachable]
            }
        }
    }

    @Test(.timed)
    func `concurrent and queued dials are limited, and the rest fail immediately`()
        async throws
    {
        let server = try await StrangerServer()
        let endpoint = server.endpoint
        let ada = try Node()
        try await Node.running(ada) {
            let all = TransportLimits.dialsAtOnce + TransportLimits.dialsQueued + 3
            try await ada.call { transport in
                for _ in 0..<all { transport.dial(endpoint) }
            }
            try await eventually("the dials that may run") {
                server.strangers.count == TransportLimits.dialsAtOnce
            }
            try await eventually("the excess dials") { ada.dialFailures.count == 3 }
            #expect(server.strangers.count == TransportLimits.dialsAtOnce)

            server.strangers.first?.close()
            try await eventually("the next in line") {
                server.strangers.count == TransportLimits.dialsAtOnce + 1
            }
            try await eventually("the closed dial fails") { ada.dialFailures.count > 3 }
            #expect(ada.dialFailures.count == 4)
        }
        try await server.close()
    }
}
