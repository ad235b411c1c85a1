internal import BylineClient
internal import Documents

/// What has really happened, against which the checks hold what Byline says.
struct Record {
    enum Author {
        case program, unmarkedProgram, agent, script, git

        /// Whether it writes without regard to any lock.
        var ignoresLocks: Bool { self == .script || self == .unmarkedProgram }
    }

    struct Write {
        let text: Int
        let name: String
        let machine: Int
        let author: Author
        let at: Duration
        /// Whether the lock was hers, or free, on every daemon.
        let isLegitimate: Bool
        /// The text that it replaced.
        let replaced: Int?
        /// Whether every watcher and daemon was running.
        let isObserved: Bool
        /// The indexes of the writes that its text was made from.
        let parents: [Int]
        /// Whether the watcher must know that its program had loaded the replaced text.
        let followsOpening: Bool
    }

    var writes: [Write] = []
    var messages: [ChangeMessage] = []
    var reports: [AncestryReport] = []
    var replacements: [ReplacedText] = []
    /// The saves of a free article that a watcher had to keep, and those of them that it had to
    /// report as stale.
    var markerlessSaves: [Write] = []
    var staleMarkerlessSaves: [Write] = []
    /// Those of them that replaced another machine's text, which the watcher had read.
    var markerlessSavesOverReadText: [Write] = []
    /// The texts that were saved without a marker under a claim by hand, and whose record names
    /// their true base, or a base that the watcher had to report as overwritten.
    var judgedClaimedTexts: Set<Int> = []
    var permissions: [Permission] = []
    var forks = 0
    var hasMoved = false
    /// Whether an editor has returned to an earlier text.
    var hasReverted = false
    var offers: [Bool] = []
    /// The texts of conflicts that an editor has seen and discarded.
    var resolved: [Int] = []
    /// When a machine last slept, travelled or restarted something.
    var lastDisturbance: Duration?
    /// The saves that git has discarded, and those of them that nobody could have opened meanwhile.
    var discarded: Set<Int> = []
    var withdrawn: Set<Int> = []
    /// Since when each state has lasted that must not last.
    var faults: [String: Duration] = [:]

    /// The texts that a machine's editor has saved.
    func saves(on machine: Machine) -> [Int] {
        writes.filter { $0.machine == machine.index && $0.author == .program }.map(\.text)
    }
}

extension Office {
    /// Whether all daemons and watchers have been in touch for a while.
    var isUndisturbed: Bool {
        machines.allSatisfy { $0.isReachable && $0.watcher != nil }
            && record.lastDisturbance.map { now - $0 > .seconds(15) } ?? true
    }

    /// Whether, in addition, everybody has the same file and knows the same lock.
    var isSettled: Bool {
        let files = Set(machines.map { $0.directory.text(of: Directory.article) })
        let claims = Set(machines.map { $0.lock(of: Directory.article)?.claim })
        return isUndisturbed && files.count == 1 && claims.count == 1
            && record.writes.last.map { now - $0.at > .seconds(2) } ?? true
    }

    /// Whether nobody has the article open, or holds it.
    var isIdle: Bool {
        machines.allSatisfy {
            $0.program == nil && $0.agent == nil && $0.lock(of: Directory.article) == nil
        }
    }

    /// On SMB, a text of the same size may be taken for the server's late change of the time.
    func lookAlike(_ one: Int?, _ other: Int?) -> Bool {
        scenario.storage == .smb && one.map(texts.size) == other.map(texts.size)
    }

    /// - Parameter parents: the writes that the text was made from; by default, that of the file.
    func recordWrite(
        of text: Int, to name: String, on machine: Machine, by author: Record.Author,
        from parents: [Int]? = nil
    ) {
        let isLegitimate = machines.allSatisfy { other in
            other.lock(of: name).map {
                $0.holder.member == machine.member && ($0.holder.agent != nil) == (author == .agent)
            } ?? true
        }
        defer { if author == .unmarkedProgram { expectJudgementOfLastWrite() } }
        record.writes.append(
            Record.Write(
                text: text, name: name, machine: machine.index, author: author, at: now,
                isLegitimate: isLegitimate,
                replaced: machine.directory.text(of: name), isObserved: machine.watcher != nil,
                parents: parents ?? [write(in: machine.directory.files[name])],
                followsOpening: author == .unmarkedProgram && hasClearlyOpenedFile(on: machine)))
    }
}
