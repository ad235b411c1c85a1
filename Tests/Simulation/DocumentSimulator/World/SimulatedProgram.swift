internal import BylineClient
internal import DocumentNames
internal import Documents
internal import FileFacts

/// An editor program with one open document. Its file operations are those that the real program
/// makes: see Tests/Editing/DocumentsTests/file-events.txt, with which lab tests compare the real
/// programs.
final class SimulatedProgram {
    private static let reloadTime = Duration.seconds(2)

    let kind: Scenario.Program
    let id: Int
    let name = Directory.article
    let markerName: String
    let opened: Duration
    private unowned let machine: Machine
    private(set) var isRunning = true
    private(set) var output: Int64 = 0
    /// The buffer, and the text that it last read or wrote.
    private(set) var text: Int
    private(set) var loaded: Int
    private var loadedTime: Duration
    /// When it last read the file.
    private(set) var readAt: Duration
    private var hasEverChanged = false
    private var hasWrittenMarker = false
    private var hasBackup = false
    private(set) var lastTyped = Duration.zero
    /// Whether it was opened under a colleague's lock, and has only been read since.
    var isViewer: Bool
    /// Whether the editor has released the article herself since her last change.
    var isUnprotectedByChoice = false
    /// The language server of Neovim, or of a window.
    private(set) var server: SimulatedServer?
    /// Whether it keeps its unsaved text while its window reloads, as VS Code does.
    private(set) var restoresBuffers = false
    private(set) var isReadOnly = false
    /// Whether it has come to the article by saving over it, and the watcher has not found it yet.
    var isSavingAs = false

    /// Nil if there is no file, or the program refuses because of another's marker.
    init?(_ kind: Scenario.Program, on machine: Machine, isSavingAs: Bool = false) {
        guard let file = machine.directory.files[name], let text = file.text else { return nil }
        let usual = MarkerName(
            kind == .libreOffice || kind == .window
                ? .libreOffice : kind == .emacs ? .emacs : .swap, of: name
        ).fileName
        let isMarked = Self.isTaken(usual, on: machine)
        guard !isMarked || [.vim, .emacs, .neovim, .window, .unmarked].contains(kind) else {
            return nil
        }
        markerName =
            isMarked && kind == .vim ? ".\(name).sw\(["o", "n", "m"][machine.index])" : usual
        self.kind = kind
        self.machine = machine
        id = machine.office.nextNumber()
        opened = machine.office.now
        readAt = machine.office.now
        self.text = text
        loaded = text
        loadedTime = file.metadata.modified
        isViewer =
            machine.office.isSettled && machine.lock(of: name).map { !$0.holder.isSelf } == true
        let marker = [FileOperation.create(markerName), .write(markerName)]
        let probe = ".\(name).swx"
        if !isSavingAs { machine.recordRead() }
        switch kind {
        case _ where isSavingAs:
            self.isSavingAs = true
            self.text = machine.office.texts.make(from: text)
            run(marker) { [self] in write {} }
        case .vim:
            run(
                [.create(markerName), .create(probe), .delete(probe), .delete(markerName)] + marker)
        case .nano, .libreOffice: run(marker)
        case .emacs, .unmarked: break
        case .neovim:
            server = SimulatedServer(for: self, on: machine)
            report(.opened)
        case .window:
            server = SimulatedServer(for: self, on: machine)
            isReadOnly = true
            reportLoading(from: nil)
        }
    }

    /// Whether a running program or the watcher has put a marker there.
    static func isTaken(_ marker: String, on machine: Machine) -> Bool {
        let owner = machine.directory.files[marker]?.marker?.program
        return machine.watcher?.hasPlanted == true
            || owner != nil && machine.office.machines.contains { $0.program?.id == owner }
    }

    /// Whether its window is reloading, and takes no input.
    var isReloading: Bool { restoresBuffers && server == nil }

    var isDirty: Bool { text != loaded }

    /// Whether it is Vim, and has a swap file open that a colleague has deleted or replaced.
    var hasLostSwapFile: Bool { kind == .vim && hasWrittenMarker && !hasMarker }

    var hasMarker: Bool { machine.directory.files[markerName]?.marker?.program == id }

    var isBlocked: Bool {
        if case .replaced = machine.directory.files[markerName]?.marker?.state {
            true
        } else {
            false
        }
    }

    func type(keepsSize: Bool) {
        let office = machine.office
        change { keepsSize ? office.texts.overtype($0) : office.texts.make(from: $0) }
    }

    func cut() { change { [office = machine.office] in office.texts.cut($0) } }

    func steal() {
        guard kind == .emacs else { return }
        if !isDirty, !machine.storage.isCopy, machine.directory.files[markerName] != nil {
            machine.apply(.delete(markerName))
        }
        type(keepsSize: false)
    }

    func undoTyping() {
        guard kind == .emacs, isDirty else { return }
        text = loaded
        if hasMarker { run([.delete(markerName)]) }
    }

    func revert() {
        let office = machine.office
        guard !isDirty else { return }
        office.record.hasReverted = true
        change { office.texts.parent(of: $0) ?? office.texts.make(from: $0) }
    }

    private func change(_ edit: (Int) -> Int) {
        guard !isReadOnly else { return }
        guard kind != .emacs || isDirty || !Self.isTaken(markerName, on: machine) else { return }
        // Emacs asks before the first change of a buffer whose file has changed.
        if kind == .emacs, !isDirty { reload() }
        let wasDirty = isDirty
        let wasChanged = exchange(&hasEverChanged, with: true)
        text = edit(text)
        isViewer = false
        lastTyped = machine.office.now
        isUnprotectedByChoice =
            isUnprotectedByChoice
            && (wasDirty || kind == .libreOffice || kind == .nano || machine.storage == .smb)
        switch kind {
        case .vim: run([.write(markerName)])
        case .nano where !wasChanged:
            run([.delete(markerName), .create(markerName), .write(markerName)])
        case .emacs where !wasDirty: run([.create(markerName)])
        case .neovim: report(.changed)
        case .window: report(.window(.modified(true)))
        default: break
        }
    }

    func save(isForced: Bool) {
        let onDisk = machine.directory.text(of: name)
        guard isDirty, !isBlocked, isForced || onDisk ?? loaded == loaded else { return }
        if kind == .window {
            report(.window(.willSave))
        } else {
            write { [self] in report(.saved) }
        }
    }

    private func write(then done: @escaping () -> Void) {
        let onDisk = machine.directory.text(of: name)
        let base = machine.office.write(of: loaded, by: kind == .window ? nil : loadedTime)
        let author: Record.Author = kind == .unmarked ? .unmarkedProgram : .program
        machine.office.recordWrite(of: text, to: name, on: machine, by: author, from: [base])
        let backup = name + "~"
        let output = ".goutputstream-N"
        let recreate = [FileOperation.create(name), .write(name)]
        let moveToBackup = onDisk == nil ? [] : [FileOperation.rename(name, backup)]
        let probe = [FileOperation.create("4913"), .delete("4913")]
        // Emacs locks the file for a save, if its marker was stolen.
        let isMarked = machine.directory.files[markerName] != nil
        let relock: [FileOperation] =
            hasMarker ? [] : (isMarked ? [.delete(markerName)] : []) + [.create(markerName)]
        let operations: [FileOperation] =
            switch kind {
            case .vim:
                probe + moveToBackup + [.write(markerName)] + recreate + [
                    .write(markerName), .delete(backup),
                ]
            case .neovim: probe + moveToBackup + recreate + [.delete(backup)]
            case .unmarked: [.create(output), .write(output), .rename(output, name)]
            case .nano: onDisk == nil ? recreate : [.write(name)]
            case .emacs:
                relock + (hasBackup && onDisk != nil ? [.write(name)] : moveToBackup + recreate) + [
                    .delete(markerName)
                ]
            case .libreOffice, .window:
                [
                    .delete(markerName), .create("luN.tmp"), .create(markerName),
                    .write(markerName), .write("luN.tmp"),
                ]
                    + (onDisk == nil ? recreate + [.delete("luN.tmp")] : [.rename("luN.tmp", name)])
            }
        hasBackup = true
        run(operations, then: done)
    }

    func reload() {
        guard kind != .nano, !isBlocked, let file = machine.directory.files[name],
            let new = file.text
        else { return }
        let wasDirty = isDirty
        machine.recordRead()
        readAt = machine.office.now
        text = new
        loaded = new
        loadedTime = file.metadata.modified
        switch kind {
        case .vim: run([.write(markerName)])
        case .libreOffice: run([.delete(markerName), .create(markerName), .write(markerName)])
        case .emacs where wasDirty && hasMarker: run([.delete(markerName)])
        case .window: loadWindow()
        default: report(.changed)
        }
    }

    func writeOther() { if kind == .neovim { report(.saved) } }

    func close(isKilled: Bool) {
        report(.ended(hasDied: isKilled))
        if kind == .neovim, isDirty { machine.office.checkKept(text, on: machine) }
        if !isKilled, hasMarker, machine.hasFolder { machine.apply(.delete(markerName)) }
        isRunning = false
    }

    private func run(_ operations: [FileOperation], then done: @escaping () -> Void = {}) {
        guard let operation = operations.first else { return done() }
        machine.directory.busy += 1
        machine.later(machine.office.latency()) { [self] in
            machine.directory.busy -= 1
            let isMarker = ["create", "write"].contains { "\(operation)" == "\($0) \(markerName)" }
            // Vim goes on writing to the swap file that it has open, even after its deletion.
            if isMarker, hasLostSwapFile { return run(Array(operations.dropFirst()), then: done) }
            machine.apply(operation, text: isMarker ? nil : text)
            if machine.directory.text(of: name) == text { loaded = text }
            if case .write = operation {
                output += isMarker ? 1_024 : machine.office.texts.size(of: text)
            }
            if let file = machine.directory.files[name], file.text == loaded {
                loadedTime = file.metadata.modified
            }
            if isMarker { mark(after: operation) }
            run(Array(operations.dropFirst()), then: done)
        }
    }

    private func mark(after operation: FileOperation) {
        var state = ProgramStatus.Marker.own(
            isDirty: kind == .nano ? hasEverChanged : kind != .libreOffice && isDirty,
            documentTime: kind == .vim ? UInt32(loadedTime.components.seconds) : nil)
        // Only the link of Emacs has its content from the start.
        if case .create = operation, kind != .emacs { state = .other }
        machine.directory.files[markerName]?.marker = (id, state)
        if case .write = operation { hasWrittenMarker = true }
    }

    // MARK: The language server

    func restartServer() {
        guard server != nil else { return }
        let base = server?.document.buffer?.base
        report(.ended(hasDied: false))
        server = SimulatedServer(for: self, on: machine)
        if kind == .window { reportLoading(from: base) } else { report(.opened) }
    }

    /// Ends the server, and starts the next one in a new process, which has no stored base.
    func reloadWindow() {
        guard kind == .neovim, server != nil else { return }
        restoresBuffers = true
        report(.ended(hasDied: false))
        server = nil
        machine.later(Self.reloadTime) { [self] in
            guard isRunning else { return }
            machine.bases[id] = nil
            server = SimulatedServer(for: self, on: machine)
            report(.opened)
            restoresBuffers = false
        }
    }

    private func report(_ event: Buffer.Event) { server?.report(event) }

    // MARK: The extension

    /// Loads the file, read-only or not, as the model advises.
    func loadWindow() {
        guard isRunning, !isDirty, machine.directory.busy == 0, machine.hasFolder,
            let new = machine.directory.text(of: name)
        else { return }
        machine.recordRead()
        report(.window(.willLoad(isViewOnly: false)))
        let wasReadOnly = exchange(&isReadOnly, with: server?.document.shouldBeReadOnly == true)
        text = new
        loaded = new
        if isReadOnly != wasReadOnly {
            run(isReadOnly ? [.delete(markerName)] : [.create(markerName), .write(markerName)])
        }
        reportLoading(from: server?.document.currentBase)
    }

    private func reportLoading(from base: Base?) {
        let source = base.map(WindowEvent.Source.base) ?? .file
        report(
            .window(.loaded(source, isReadOnly: isReadOnly, isModified: isDirty, isViewOnly: false))
        )
    }

    /// Does what the model asks of a window.
    func perform(_ effect: Effect) {
        guard isRunning else { return }
        guard machine.directory.busy == 0 else {
            return machine.later(.milliseconds(5)) { [self] in perform(effect) }
        }
        let canSave =
            isDirty && machine.hasFolder && machine.directory.text(of: name) ?? loaded == loaded
        switch effect {
        case .permitSave(nil) where canSave:
            let tell = { [self] in report(.window(.saved(isWritten: true))) }
            write { [machine] in
                guard let delay = machine.office.scenario.windowReportDelay else { return tell() }
                machine.later(delay, tell)
            }
        case .permitSave: report(.window(.saved(isWritten: false)))
        case .yield(true) where canSave:
            write { [self] in
                report(.window(.saved(isWritten: true)))
                report(.window(.yielded(.saved)))
            }
        case .yield:
            machine.versions.insert(text)
            report(.window(.yielded(.copied)))
        default: break
        }
    }
}
