extension Rule {
    /// Nonstandard names, each with the term to use instead.
    static let terms = Rule(
        "names use standard terms", in: \.isSwift,
        words: [
            "Exam": "call a type that verifies a run a checker",
            "NoReply": "name the missing response and its cause",
            "Outlets": "call them event sinks",
            "OwnWords": "call them signed statements",
            "PacketRoom": "call it the remaining packet capacity",
            "Plain": "put the message in the event's text",
            "SuccessionCodec": "name the codec after the type that it encodes",
            "Weather": "call it network faults",
            "town": "call it a newsroom or a network",
        ])
}
