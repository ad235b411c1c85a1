import BylineClient
import Testing

@Suite struct TimestampTests {
    @Test(
        arguments: [
            (0, "1970-01-01T00:00:00.000Z"), (1_763_899_200_250, "2025-11-23T12:00:00.250Z"),
            (1_763_899_200_999, "2025-11-23T12:00:00.999Z"), (-1, "1970-01-01T00:00:00.000Z"),
            (.max, "9999-12-31T23:59:59.999Z"),
        ] as [(Int64, String)])
    func `a time is RFC 3339 in UTC with milliseconds`(milliseconds: Int64, text: String) throws {
        let timestamp = Timestamp(milliseconds: milliseconds)
        #expect(timestamp.description == text)
        #expect(Timestamp(text) == timestamp)
    }

    @Test func `every millisecond survives a round trip`() throws {
        for fraction in 0..<1_000 {
            let timestamp = Timestamp(milliseconds: 1_763_899_200_000 + Int64(fraction))
            #expect(Timestamp(timestamp.description) == timestamp)
        }
    }

    @Test(arguments: [
        "2025-11-23T12:00:00Z", "2025-11-23T13:00:00+01:00", "2025-11-23t12:00:00z",
        "2025-11-23 12:00:00-00:00", "2025-11-24T11:59:00+23:59", "2025-11-23T06:30:00-05:30",
        "2025-11-23T12:00:00.000000000000000000001Z", "2025-11-23T11:59:59.9996Z",
        "2025-11-23T13:00:00+0100", "2025-11-23T13:00:00+01",
    ])
    func `alternative formats are parsed`(text: String) {
        #expect(Timestamp(text)?.milliseconds == 1_763_899_200_000)
    }

    @Test(arguments: [
        ("2016-12-31T23:59:60Z", "2017-01-01T00:00:00.000Z"),
        ("2024-02-29T00:00:00.5Z", "2024-02-29T00:00:00.500Z"),
        ("0000-01-01T00:00:00Z", "1970-01-01T00:00:00.000Z"),
        ("9999-12-31T23:59:59-23:59", "9999-12-31T23:59:59.999Z"),
    ])
    func `leap seconds, leap days and the ends of the range are parsed`(text: String, utc: String) {
        #expect(Timestamp(text)?.description == utc)
    }

    @Test(arguments: [
        "", "yesterday", "2025-11-23", "2025-11-23T12:00:00", "2025-02-29T12:00:00Z",
        "2025-13-01T12:00:00Z", "2025-11-23T24:00:00Z", "2025-11-23T12:00:00.Z",
        "2025-11-23T12:00:00+24:00", "2025-11-23T12:00:00+01:", "2025-11-23T12:00:00Zx",
    ])
    func `an invalid time is rejected`(text: String) {
        #expect(Timestamp(text) == nil)
    }
}
