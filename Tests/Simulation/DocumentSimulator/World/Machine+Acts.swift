internal import BylineClient
internal import DocumentNames
internal import Documents
internal import FileFacts
internal import Newsroom
internal import Replication
internal import Simulator

/// What an editor does at her machine.
extension Machine {
    func perform(_ act: Scenario.Act) {
        guard isAwake || act == .lid && isOn || act == .power && !isOn else { return }
        guard directory.busy == 0, program?.isReloading != true else {
            return later(.milliseconds(20)) { [unowned self] in perform(act) }
        }
        office.log(index, "ACT \(act)")
        acts.insert(act)
        switch act {
        case .lid, .home, .power, .restartDaemon, .upgradeDaemon, .restartWatcher: disturb(act)
        case .take, .undo, .release: command(act)
        case .ask, .wait: joinLine(isAsking: act == .ask)
        case .give: give()
        case .reserve: reserve()
        case .word: office.isOpenInWord = !storage.isCopy && !office.isOpenInWord
        case .close, .kill:
            program?.close(isKilled: act == .kill)
            program = nil
        case .agentReleases: agent.take()?.release()
        case _ where !hasFolder || isOnOtherBranch: break
        case .open: program = program ?? SimulatedProgram(office.scenario.programs[index], on: self)
        case .saveAs: saveAs()
        case .restartServer: program?.restartServer()
        case .reloadWindow: program?.reloadWindow()
        case .restore: restore()
        case .type, .typeOver: program?.type(keepsSize: act == .typeOver)
        case .save, .saveAnyway: program?.save(isForced: act == .saveAnyway)
        case .revert: program?.revert()
        case .cut: program?.cut()
        case .steal: program?.steal()
        case .undoTyping: program?.undoTyping()
        case .merge: merge()
        case .reload: program?.reload()
        case .writeOther: program?.writeOther()
        case .agentClaims, .agentWaits:
            agent = agent ?? SimulatedAgent(on: self, waits: act == .agentWaits)
        case .agentWrites: agent?.write()
        case .sed: runSed()
        case .backUp: recordRead()
        case .peek: peek()
        case .move: move()
        case .template: beginAgain()
        case .pull: pull()
        case .checkOut: checkOut()
        }
    }

    private func command(_ act: Scenario.Act) {
        guard let article = try? ArticleID(Directory.article) else { return }
        guard act != .release else {
            guard lock(of: Directory.article)?.isEditorsOwn == true else { return }
            program?.isUnprotectedByChoice = true
            return send(.release(article))
        }
        var details = ClaimDetails()
        details.takesBack = act == .undo
        hasTaken = true
        program?.isViewer = false
        send(.take(article, details, offline: false, .confirmed))
    }

    private func reserve() {
        guard let article = try? ArticleID(Directory.article) else { return }
        hasTaken = true
        var details = ClaimDetails()
        details.reserves = true
        send(.claim(article, details, offline: false))
    }

    /// Plays `byline claim --wait`, or the board's *Wait* and *Ask*.
    private func joinLine(isAsking: Bool) {
        guard let article = try? ArticleID(Directory.article),
            lock(of: Directory.article)?.holder.isSelf == false
        else { return }
        hasTaken = true
        send(.wait(article, ClaimDetails(), isLasting: !isAsking))
        if isAsking {
            send(.ask(article, AskParameters(message: nil, within: .seconds(30), session: nil)))
        }
    }

    func leaveLine() {
        if let article = try? ArticleID(Directory.article) { send(.unwait(article)) }
    }

    private func give() {
        let recipient = office.machines[(index + 1) % office.machines.count]
        guard let article = try? ArticleID(Directory.article), let member = recipient.state?.member,
            lock(of: Directory.article)?.isEditorsOwn == true
        else { return }
        recipient.hasTaken = true
        program?.isUnprotectedByChoice = true
        send(.give(article, member, note: SimulatedClient.text("check the quotes")))
    }

    private func disturb(_ act: Scenario.Act) {
        office.record.lastDisturbance = office.now
        lastDisturbance = office.now
        switch act {
        case .lid:
            isAsleep.toggle()
            office.newsroom.setLid(of: index, isClosed: isAsleep)
        case .home:
            isAtHome.toggle()
            office.newsroom.setAtHome(office.machines.filter(\.isAtHome).map(\.index))
        case .power where isOn: shutDown()
        case .power:
            guard !isDaemonRunning else { return }
            isOn = true
            office.newsroom.start(index)
            watcher = SimulatedWatcher(on: self)
        case .restartDaemon:
            endDaemon(isOrderly: false)
            later(.seconds(1)) { [unowned self] in if isOn { office.newsroom.start(index) } }
        case .upgradeDaemon:
            guard isDaemonRunning else { return }
            endDaemon(isOrderly: true)
            later(.milliseconds(100)) { [unowned self] in
                if isOn, !isDaemonRunning { office.newsroom.start(index) }
            }
        default:
            watcher.take()?.end()
            later(.seconds(1)) { [unowned self] in
                if isOn { watcher = watcher ?? SimulatedWatcher(on: self) }
            }
        }
    }

    /// Everything ends at once. The watcher has no time for a last pass.
    private func shutDown() {
        isOn = false
        program.take()?.close(isKilled: true)
        agent = nil
        watcher.take()?.end()
        for client in clients { client.end() }
        endDaemon(isOrderly: true)
    }

    func returnToOffice() {
        if isAsleep { perform(.lid) }
        if !isOn { perform(.power) }
        if isAtHome { perform(.home) }
    }

    // MARK: Files

    private func runSed() {
        guard let old = directory.text(of: Directory.article) else { return }
        recordRead()
        let text = office.texts.make(from: old)
        office.recordWrite(of: text, to: Directory.article, on: self, by: .script)
        for operation in [
            FileOperation.create("sedN"), .write("sedN"), .rename("sedN", Directory.article),
        ] {
            apply(operation, text: text)
        }
    }

    /// Replaces a colleague's swap file with nano's own, and deletes that a moment later.
    private func peek() {
        let marker = MarkerName(.swap, of: Directory.article).fileName
        guard !storage.isCopy, program == nil, directory.files[marker] != nil else { return }
        recordRead()
        for operation in [FileOperation.delete(marker), .create(marker), .write(marker)] {
            apply(operation)
        }
        let own = directory.files[marker]?.metadata.identity
        later(.milliseconds(Int.random(in: 50...2_000, using: &office.random))) { [unowned self] in
            if hasFolder, directory.files[marker]?.metadata.identity == own {
                apply(.delete(marker))
            }
        }
    }

    /// The holder moves the file that she has open.
    private func move() {
        guard program != nil, storage != .git, !office.record.hasMoved, office.isSettled,
            lock(of: Directory.article)?.isEditorsOwn == true,
            office.machines.allSatisfy({ $0 === self || $0.program == nil && $0.agent == nil })
        else { return }
        office.record.hasMoved = true
        apply(.rename(Directory.article, Directory.moved))
    }

    /// Archives the article, and copies the template to its name.
    private func beginAgain() {
        guard storage != .git, office.isSettled, office.isIdle
        else { return }
        office.texts.edition += 1
        office.recordWrite(of: Texts.template, to: Directory.article, on: self, by: .script)
        replace(Directory.article, with: Texts.template)
    }

    private func saveAs() {
        let kind = office.scenario.programs[index]
        guard [.vim, .libreOffice].contains(kind), office.isSettled, office.isIdle else { return }
        program = SimulatedProgram(kind, on: self, isSavingAs: true)
    }

    /// Discards the saves that she has not committed.
    private func restore() {
        guard storage == .git, office.isUndisturbed, office.isIdle,
            let own = directory.text(of: Directory.article), own != head
        else { return }
        let discarded = office.record.writes.map(\.text).filter {
            office.texts.leads($0, to: own) && !office.texts.leads($0, to: head)
        }
        office.record.discarded.formUnion(discarded)
        office.recordWrite(of: head, to: Directory.article, on: self, by: .git)
        replace(Directory.article, with: head)
        later(.seconds(2)) { [unowned self] in
            if office.isUndisturbed, office.isIdle { office.record.withdrawn.formUnion(discarded) }
        }
    }

    /// Replaces a file as git does.
    func replace(_ name: String, with text: Int) {
        for operation in [FileOperation.delete(name), .create(name), .write(name)] {
            apply(operation, text: text)
        }
        attractReaders()
    }

    /// Commits, pulls and pushes.
    private func pull() {
        guard storage == .git, !isAtHome, let own = directory.text(of: Directory.article) else {
            return
        }
        let other = office.pushed
        head =
            office.texts.leads(other, to: own)
            ? own : office.texts.leads(own, to: other) ? other : office.texts.make(from: own, other)
        office.pushed = head
        guard head != own else { return }
        office.recordWrite(of: head, to: Directory.article, on: self, by: .git)
        replace(Directory.article, with: head)
    }

    /// Looks at another branch for a few seconds.
    private func checkOut() {
        guard storage == .git, program == nil, agent == nil,
            directory.text(of: Directory.article) == head
        else {
            return
        }
        let own = head
        func switchTo(_ text: Int) {
            head = text
            isOnOtherBranch = text != own
            office.recordWrite(of: text, to: Directory.article, on: self, by: .git)
            replace(Directory.article, with: text)
        }
        switchTo(office.texts.make())
        later(.seconds(5)) { switchTo(own) }
    }
}
