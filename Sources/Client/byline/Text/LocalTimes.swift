internal import BylineClient

// A shell may have another `TZ` than the daemon.

extension Event {
    var localText: String { textTime?.localize(text, now: Clock.now()) ?? text }
}

extension LockAnswer {
    var localText: String { textTime?.localize(text, now: Clock.now()) ?? text }
}

extension Explanation {
    var localSentences: [String] {
        sentences.enumerated().map { index, text in
            guard let textTime, textTime.sentence == index else { return text }
            return textTime.localize(text, now: Clock.now())
        }
    }
}
