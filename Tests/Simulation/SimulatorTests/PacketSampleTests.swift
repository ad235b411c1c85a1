import Newsroom
import Testing

@testable import Simulator

@Suite struct PacketSampleTests {
    private let endpoint = Endpoint(host: "10.0.0.1", port: 1)

    @Test func `with packet sampling off, no packet is recorded and no random number is used`() {
        var sample = PacketSample()
        var random = SplitMix64(seed: 1)
        for _ in 0..<1_000 { sample.record([1], from: endpoint, using: &random) }
        #expect(sample.packets.isEmpty)
        #expect(random == SplitMix64(seed: 1))
    }

    @Test func `the 256 sampled packets are spread evenly over all packets that were sent`() {
        var sample = PacketSample()
        sample.isOn = true
        var random = SplitMix64(seed: 2)
        let count = 20_000
        for number in 0..<count {
            let bytes = [UInt8(number / 256), UInt8(number % 256)]
            sample.record(bytes, from: endpoint, using: &random)
        }
        let places = sample.packets.map { Int($0.bytes[0]) * 256 + Int($0.bytes[1]) }
        #expect(places.count == 256 && Set(places).count == 256)
        // Each quarter of the run gives a quarter of the sample: 64, with a deviation of 7.
        for quarter in 0..<4 {
            let found = places.count { $0 / (count / 4) == quarter }
            #expect((36...92).contains(found), "quarter \(quarter): \(found)")
        }
    }
}
