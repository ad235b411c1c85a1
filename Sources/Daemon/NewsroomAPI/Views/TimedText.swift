internal import BylineClient

/// A part of a sentence, and where it names a time of day.
struct TimedText {
    private(set) var text: String
    private(set) var time: TextTime?

    init(_ text: String) { self.text = text }

    init(_ before: String, _ time: Timestamp, now: Timestamp) {
        text = time.minute(now: now)
        self.time = TextTime(time, length: text.unicodeScalars.count)
        self = after(before)
    }

    func after(_ words: String) -> TimedText {
        var longer = self
        longer.text = words + text
        longer.time?.offset += words.unicodeScalars.count
        return longer
    }

    func then(_ words: String) -> TimedText {
        var longer = self
        longer.text += words
        return longer
    }
}

extension LockAnswer {
    func naming(_ time: TextTime?) -> LockAnswer {
        var answer = self
        answer.textTime = time
        return answer
    }
}
