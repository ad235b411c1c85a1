/// Reduces a failing script to a short one that fails in the same way.
///
/// It removes ever smaller runs of steps, as in delta debugging (Zeller and Hildebrandt, IEEE TSE
/// 2002). It then removes machines and words, and shortens pauses, until nothing more helps.
///
/// A failure that depends on a random fault, such as a crash during one particular write, can take
/// much longer than the usual minute, and its script may stay long.
public struct Shrinker {
    /// The shortest failing script so far.
    public private(set) var script: Script
    public private(set) var violation: Violation
    private let bug: PlantedBug?
    /// How many other timings to try when a change makes the failure disappear. Removing any step
    /// shifts the random delays of all later packets, even if the step has no part in the failure.
    private var retries = 0

    /// Returns nil if the script does not fail.
    public init?(_ script: Script, bug: PlantedBug? = nil) {
        guard let violation = Run.play(script, bug: bug).violation else { return nil }
        self.script = script
        self.violation = violation
        self.bug = bug
    }

    /// Shrinks the script. `progress` receives the number of steps after each pass.
    public mutating func shrink(progress: (Int) -> Void = { _ in }) {
        for retries in [0, 2, 6] {
            self.retries = retries
            removeKinds()
            var before: Script?
            while script.steps.dropFirst() != before?.steps.dropFirst() {
                before = script
                removeSteps()
                removeNodes()
                removeWords()
                shortenPauses()
                progress(script.steps.count)
            }
        }
        retries = 0
        for timing in 1...Int64(20) where attempt({ $0.timing = timing }) { break }
    }

    /// Keeps a change if the script still fails in the same way.
    @discardableResult
    private mutating func attempt(_ change: (inout Script) -> Void) -> Bool {
        var candidate = script
        change(&candidate)
        guard candidate != script else { return false }
        for retry in 0...retries {
            // A step of four keeps the final checks that the timing selects.
            if retry > 0 { candidate.timing = (candidate.timing &+ 4) & 1_023 }
            guard let found = Run.play(candidate, bug: bug).violation, found.isLike(violation)
            else { continue }
            script = candidate
            violation = found
            return true
        }
        return false
    }

    /// Removes each rate, and all steps of each verb. Without random faults, the remaining steps
    /// depend less on one another.
    private mutating func removeKinds() {
        for word in script.steps.first(where: { $0.verb == .setup(.rates) })?.words ?? [] {
            attempt { script in
                for index in script.steps.indices where script.steps[index].verb == .setup(.rates) {
                    script.steps[index].words.removeAll { $0 == word }
                }
            }
        }
        var tried: Set<Step.Verb> = [.setup(.options), .setup(.found), .setup(.recover)]
        for verb in script.steps.map(\.verb) where tried.insert(verb).inserted {
            attempt { $0.steps.removeAll { $0.verb == verb } }
        }
    }

    private mutating func removeSteps() {
        Self.removeRuns(within: 1..<script.steps.count - 1) { run in
            let kept = script.steps[run].filter { $0.verb == .setup(.found) }
            attempt { $0.steps.replaceSubrange(run, with: kept) }
            return script.steps.count - 1
        }
    }

    /// Offers ever smaller runs of a list for removal, from its end to its start.
    ///
    /// - Parameter remove: removes a run if the failure remains, and returns the new end of
    ///   `range`.
    package static func removeRuns(within range: Range<Int>, _ remove: (Range<Int>) -> Int) {
        var size = range.count + 2
        var last = range.upperBound
        while size > 1 {
            size = (size + 1) / 2
            var end = last
            while end > range.lowerBound {
                let start = max(range.lowerBound, end - size)
                last = remove(start..<end)
                end = start
            }
        }
    }

    /// Removes founding members. The first one is the admin, and stays.
    private mutating func removeNodes() {
        let members = script.steps.first { $0.verb == .setup(.found) }?[.members] ?? 0
        for node in stride(from: Int(members) - 1, to: 0, by: -1) {
            attempt { $0.steps = $0.steps.compactMap { $0.removing(node: node) } }
        }
    }

    private mutating func removeWords() {
        for index in script.steps.indices {
            let step = script.steps[index]
            for place in step.words.indices.reversed() where step.isOptional(step.words[place]) {
                let word = step.words[place]
                attempt { script in
                    guard let found = script.steps[index].words.lastIndex(of: word) else { return }
                    script.steps[index].words.remove(at: found)
                }
            }
        }
    }

    /// Moves each step, and those after it, to an earlier or rounder time.
    private mutating func shortenPauses() {
        for index in script.steps.indices.dropFirst() {
            let before = script.steps[index - 1].at.microseconds
            let time = script.steps[index].at.microseconds
            let second: Int64 = 1_000_000
            let rounded = [second, second / 10, second / 1_000].map { time - time % $0 }
            let early = [before + second, (before + time) / 2].map { $0 - $0 % second }
            for target in early + rounded where target > before && target < time {
                let isKept = attempt { script in
                    for later in index..<script.steps.count {
                        script.steps[later].at =
                            script.steps[later].at + .microseconds(target - time)
                    }
                }
                if isKept { break }
            }
        }
    }
}

extension Step {
    /// Returns whether the step keeps a meaning without this word.
    fileprivate func isOptional(_ word: Word) -> Bool {
        switch word {
        // Checkers read these options, so without them a correct run could fail.
        case .flag(.sessions), .flag(.lines), .flag(.writers), .flag(.agents), .flag(.quorum): false
        case .value(.timing, _), .value(.faults, _), .value(.members, _), .value(.random, _): false
        case .node: verb == .network(.partition)
        case .article: has(.all)
        case .flag, .value, .path: true
        }
    }

    /// Returns the step for a newsroom without this machine, or nil if it needs the machine.
    fileprivate func removing(node: Int) -> Step? {
        guard verb == .network(.partition) || !nodes.contains(node) else { return nil }
        func moved(_ index: Int) -> Int { index > node ? index - 1 : index }
        var step = self
        step.words = words.compactMap { word in
            switch word {
            case .node(node), .path(node, _), .path(_, node): nil
            case .node(let index): .node(moved(index))
            case .path(let from, let to): .path(moved(from), moved(to))
            case .value(let key, let count) where key == .members || key == .invited:
                .value(key, count - 1)
            default: word
            }
        }
        return step
    }
}

extension Violation {
    /// Returns whether two violations differ only in numbers, ids and the claims that they name.
    fileprivate func isLike(_ other: Violation) -> Bool {
        func wording(_ text: String) -> [Substring] {
            let words = text.prefix { $0 != ":" && $0 != "[" }.split(separator: " ")
            return words.filter { word in
                !word.contains(where: \.isNumber) && !word.allSatisfy(\.isHexDigit)
            }
        }
        return invariant == other.invariant && wording(what) == wording(other.what)
    }
}
