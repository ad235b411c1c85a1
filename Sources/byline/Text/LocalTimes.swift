internal import BylineClient

// The daemon formats the times in its messages in its own time zone. A shell may have a different
// `TZ`, so these times are reformatted from the timestamps that come with the messages.

extension Event {
    /// The event's sentence with its time in this process's time zone.
    var localText: String {
        if name == .blocked { return text.withLocalTime(of: lock) }
        guard name == .lost, reason == .takenOver, let since else { return text }
        let words =
            text.firstRange(of: " took it over at ") ?? text.firstRange(of: " took it back at ")
        return text.replacingTime(after: words, with: since)
    }
}

extension LockAnswer {
    /// The answer's sentence with its time in this process's time zone.
    var localText: String {
        guard outcome == .held, let saved = lock?.lastRevision else { return text }
        // The article and the revision come earlier, and may contain any words.
        let words = " by \(saved.by) at ".withoutControls
        return text.replacingTime(after: text.ranges(of: words).last, with: saved.at)
    }
}

extension String {
    /// A sentence about a lock's unsaved changes, with its time in this process's time zone.
    func withLocalTime(of lock: Lock?) -> String {
        guard let lock, let since = lock.changes?.since else { return self }
        let words = " unsaved changes in \(lock.article) on \(lock.holder.device) since "
        return replacingTime(after: firstRange(of: words), with: since)
    }

    /// Replaces the time after `words`, written as "14:03" or "2025-11-23 14:03", if there is one.
    fileprivate func replacingTime(after words: Range<Index>?, with time: Timestamp) -> String {
        guard let start = words?.upperBound else { return self }
        let shape = self[start...].map { $0.isNumber ? "0" : $0 }
        guard let form = ["0000-00-00 00:00", "00:00"].first(where: { shape.starts(with: $0) })
        else { return self }
        let rest = self[start...].dropFirst(form.count)
        return "\(self[..<start])\(time.minute(now: Clock.now()))\(rest)"
    }
}
