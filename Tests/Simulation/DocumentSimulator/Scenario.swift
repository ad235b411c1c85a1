internal import Newsroom

/// A small office, and what its editors do with one article. See Simulation.md, Documents.
package struct Scenario: Hashable, Sendable {
    /// How the editors share their files.
    package enum Storage: String, CaseIterable, Sendable {
        case syncthing, git, nfs, smb

        var isCopy: Bool { self == .syncthing || self == .git }
    }

    package enum Program: String, CaseIterable, Sendable {
        case vim, nano, emacs, libreOffice, neovim
        /// LibreOffice with Byline's extension.
        case window
        /// A program without a marker, which saves as GNOME Text Editor does.
        case unmarked
    }

    /// What an editor does. An act that is impossible at its time does nothing.
    package enum Act: String, CaseIterable, Sendable {
        case open, type, save, reload, close, kill
        /// Saves although the program warns that the file has changed.
        case saveAnyway
        /// Neovim's `:w OTHER`.
        case writeOther
        /// Changes the text, but not its size.
        case typeOver
        /// Saves another document over the free article.
        case saveAs
        case sed, move, template
        case take, release, undo, ask, wait, give, reserve
        case agentClaims, agentWrites, agentReleases
        /// The agent reads the file and joins the line, and its call ends before the lock comes.
        case agentWaits
        case pull, checkOut, restore
        /// Somebody opens or closes the file in Word, on a machine without Byline.
        case word
        /// Each of these changes its state, and the next one changes it back.
        case lid, home, power
        case restartDaemon, restartWatcher, restartServer
        /// The daemon says goodbye, and is back at once.
        case upgradeDaemon
        /// A code editor restarts with its language server, and restores its unsaved text.
        case reloadWindow
        /// A process only reads the article, as a backup does.
        case backUp
        /// On a share, nano opens the article despite a colleague's marker, and quits unchanged.
        case peek
        /// Undoes the program's last saved change, so that the next save has an earlier hash.
        case revert
        /// Accepts the merge that Byline offers.
        case merge
        /// Deletes the last paragraph.
        case cut
        /// Types in Emacs, and answers "steal" if a colleague's marker is there.
        case steal
        /// Undoes all unsaved changes in Emacs, which then deletes its marker if it still has it.
        case undoTyping
    }

    package struct Step: Hashable, Sendable {
        /// The time since the step before.
        package var milliseconds: Int
        package let machine: Int
        package let act: Act

        package init(_ machine: Int, _ act: Act, after milliseconds: Int = 3_000) {
            self.milliseconds = milliseconds
            self.machine = machine
            self.act = act
        }
    }

    package let storage: Storage
    /// The program of each machine's editor.
    package let programs: [Program]
    package var steps: [Step]
    package var isQuorum = false
    /// Selects the delays of packets, file operations and the sync tool.
    package var timing: UInt64 = 1
    /// How long a window takes to report a save that it has written.
    package var windowReportDelay: Duration?
    /// The machines on which a search indexer reads each text within a second of its arrival.
    package var indexed: [Int] = []
    /// The machines whose program reloads an unchanged window by itself, as ReText does.
    package var selfReloading: [Int] = []

    package init(_ storage: Storage, _ programs: [Program], _ steps: [Step]) {
        self.storage = storage
        self.programs = programs
        self.steps = steps
    }

    private static let undrawnActs: [Act] = [
        .upgradeDaemon, .reloadWindow, .peek, .backUp, .revert, .merge, .cut, .steal, .undoTyping,
        .reserve,
    ]

    /// The scenario of a seed. Each seed leaves out some acts, so that the others meet more often.
    package init(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        func pick<Item>(_ items: [Item]) -> Item {
            items[Int.random(in: items.indices, using: &random)]
        }
        let work: [Act] = [
            .open, .open, .open, .type, .type, .type, .save, .save, .save, .close, .close,
        ]
        let acts =
            work + work
            + Act.allCases.filter {
                !Self.undrawnActs.contains($0)
                    && pick([true, false])
            }
        let programs = (0..<pick([2, 2, 3])).map { _ in
            pick(Program.allCases.filter { $0 != .unmarked })
        }
        var machine = 0
        let steps = (0..<pick([20, 40, 80])).map { _ in
            if pick([true, false, false]) { machine = pick(Array(programs.indices)) }
            let act = pick(acts)
            let pause = pick([100, 400, 1_000, 1_000, 3_000, 3_000, 12_000])
            let isUpgrade = act == .restartDaemon && pause == 3_000
            return Step(machine, isUpgrade ? .upgradeDaemon : act, after: pause)
        }
        self.init(pick(Storage.allCases), programs, steps)
        isQuorum = pick([true, false, false, false])
        timing = seed
    }
}

extension Scenario {
    /// The acts that sometimes stand in for others.
    private static let variants: [Act: Act] = [.restartServer: .reloadWindow, .word: .peek]
    private static let emacsVariants: [Act: Act] = [.typeOver: .steal, .writeOther: .undoTyping]

    /// The scenario of a seed in a random run. Regression tests name seeds of ``init(seed:)``, so
    /// new acts and programs enter here.
    package init(variedSeed seed: UInt64) {
        guard !seed.isMultiple(of: 5) else {
            self.init(markerlessSeed: seed)
            return
        }
        self.init(seed: seed)
        for (index, step) in steps.enumerated() where step.milliseconds == 3_000 {
            if let act = Self.variants[step.act] { steps[index] = Step(step.machine, act) }
        }
        for (index, step) in steps.enumerated() where programs[step.machine] == .emacs {
            guard let act = Self.emacsVariants[step.act] else { continue }
            steps[index] = Step(step.machine, act, after: step.milliseconds)
        }
        guard seed % 5 == 2 else { return }
        for (index, step) in steps.enumerated() where step.milliseconds == 12_000 && index % 2 == 0
        {
            steps[index] = Step(step.machine, .reserve, after: step.milliseconds)
        }
    }

    /// A scenario in which most programs leave no marker.
    private init(markerlessSeed seed: UInt64) {
        var random = SplitMix64(seed: seed)
        func pick<Item>(_ items: [Item]) -> Item {
            items[Int.random(in: items.indices, using: &random)]
        }
        let work: [[Act]] = [
            [.open], [.open], [.type, .saveAnyway], [.type, .saveAnyway], [.close],
        ]
        let others: [Act] = [
            .reload, .backUp, .sed, .take, .release, .pull, .lid, .restartWatcher, .restartDaemon,
        ]
        let rare = others.map { [$0] } + [[.cut, .saveAnyway]]
        let choices = work + work + rare.filter { _ in pick([true, false]) }
        let programs =
            [.unmarked]
            + (0..<pick([1, 1, 2])).map { _ in pick([Program.unmarked, .unmarked, .vim]) }
        let steps = (0..<pick([15, 30])).flatMap { _ -> [Step] in
            let machine = pick(Array(programs.indices))
            return pick(choices).map {
                Step(machine, $0, after: pick([400, 3_000, 5_000, 12_000]))
            }
        }
        self.init(pick([.syncthing, .syncthing, .nfs, .nfs, .git, .smb]), programs, steps)
        indexed = programs.indices.filter { _ in pick([true, false]) }
        selfReloading = programs.indices.filter { _ in pick([true, false, false, false]) }
        timing = seed
    }

    /// A scenario that ends in conflicts: editors whose programs leave markers work in turn, then
    /// apart, and then go on after Syncthing has brought their texts together.
    package init(conflictSeed seed: UInt64) {
        var random = SplitMix64(seed: seed)
        func pick<Item>(_ items: [Item]) -> Item {
            items[Int.random(in: items.indices, using: &random)]
        }
        let programs = (0..<pick([2, 2, 2, 3])).map { _ in
            pick([Program.vim, .vim, .nano, .emacs, .libreOffice])
        }
        // An undone edit exempts a run from five invariants.
        let undoesEdits = pick([false, false, false, false, true])
        let edits: [Act] = undoesEdits ? [.type, .type, .revert] : [.type]
        var steps: [Step] = []
        func perform(_ acts: [Act], on machine: Int) {
            steps += acts.enumerated().map { Step(machine, $1, after: $0 == 0 ? 22_000 : 2_000) }
        }
        func sitting(saves: Int) -> [Act] {
            [.open] + (0..<saves).flatMap { _ in [pick(edits), .saveAnyway] }
        }
        let everybody = Array(programs.indices)
        if pick([true, false]) {
            perform(sitting(saves: pick([1, 2])) + [.close], on: pick(everybody))
        }
        perform(sitting(saves: pick([0, 1, 2])) + pick([[], [.close]]), on: pick(everybody))
        perform([.home], on: 0)
        steps += everybody.dropFirst(2).map { Step($0, .home) }
        for machine in everybody.shuffled(using: &random) {
            perform(sitting(saves: pick([1, 2, 3, 5])) + pick([[], [.close]]), on: machine)
        }
        steps += everybody.filter { $0 != 1 }.map { Step($0, .home) }
        for _ in 0..<pick([0, 1, 2]) {
            perform(
                pick([[], [], [.reload], [.merge]]) + sitting(saves: pick([1, 2])),
                on: pick(everybody))
        }
        self.init(.syncthing, programs, steps)
        timing = seed
    }
}

extension Scenario: CustomStringConvertible {
    /// The scenario as a test writes it.
    package var description: String {
        let lines = steps.map { "    Step(\($0.machine), .\($0.act), after: \($0.milliseconds))," }
        let head =
            "var scenario = Scenario(.\(storage), ["
            + programs.map { ".\($0)" }.joined(separator: ", ") + "], ["
        return
            ([head] + lines + [
                "])", "scenario.isQuorum = \(isQuorum)", "scenario.timing = \(timing)",
                "scenario.indexed = \(indexed)", "scenario.selfReloading = \(selfReloading)",
            ])
            .joined(separator: "\n")
    }
}
