internal import BylineClient
internal import Documents
internal import Newsroom
internal import NewsroomAPI
internal import Replication

/// An agent that follows the instructions of the MCP server: claim, read, check, write, saved.
final class SimulatedAgent {
    private unowned let machine: Machine
    private let client: SimulatedClient
    private var claim: String?
    /// The text that it has read or written.
    private var text: Int?
    private var isWorking = true

    init?(on machine: Machine, waits: Bool) {
        guard let article = try? ArticleID(Directory.article), machine.isDaemonRunning else {
            return nil
        }
        self.machine = machine
        client = SimulatedClient(
            Document(Directory.article, .init(.writer, access: machine.access)), on: machine)
        let name = SimulatedClient.text("Scribe")
        machine.send(.openSession(client.session, agent: name, isExclusive: true))
        guard !waits else {
            text = machine.directory.text(of: client.name)
            isWorking = false
            machine.send(.wait(article, ClaimDetails(session: client.session), isLasting: false))
            return
        }
        machine.send(.claim(article, ClaimDetails(session: client.session), offline: false)) {
            [self] _, answer in
            claim = answer?.lock.flatMap {
                $0.holder.isSelf && answer?.outcome != .refused ? $0.claim : nil
            }
            guard claim != nil else { return }
            text = machine.directory.text(of: client.name)
            ask(.claimed) { [self] _ in isWorking = false }
        }
    }

    private func ask(_ event: WriterEvent, then reply: @escaping (Permission) -> Void) {
        client.shell = { [self] effect in
            guard case .permit(let permission) = effect else { return nil }
            machine.office.log(machine.index, "agent \(permission)")
            machine.office.record.permissions.append(permission)
            machine.later(.zero) { reply(permission) }
            return nil
        }
        client.observe(.writer(event, client.status()))
    }

    func write() {
        if let lock = machine.lock(of: client.name), lock.holder.isSelf, lock.holder.agent != nil {
            claim = claim ?? lock.claim
        }
        guard let claim, let old = text, !exchange(&isWorking, with: true) else { return }
        let office = machine.office
        machine.recordRead()
        let seen = machine.directory.text(of: client.name)
        let wasOpenInWord = office.isOpenInWord
        ask(.asksToWrite(claim: claim, revision: nil)) { [self] permission in
            isWorking = false
            guard permission == .granted || permission == .changed && office.bug == .oneWriter
            else { return }
            office.checkAgent(on: machine)
            if seen != old && !office.lookAlike(seen, old) || wasOpenInWord {
                office.fail(
                    .oneWriter,
                    "an agent may write over a text that it has not read, or that is open in Word")
            }
            guard machine.directory.busy == 0, machine.directory.text(of: client.name) == old else {
                return
            }
            save(office.texts.make(from: old), under: claim)
        }
    }

    private func save(_ new: Int, under claim: String) {
        guard let article = try? ArticleID(client.name) else { return }
        machine.office.recordWrite(of: new, to: client.name, on: machine, by: .agent)
        machine.apply(.write(client.name), text: new)
        text = new
        let report = SaveReport(
            revision: SimulatedClient.text(Texts.revision(of: new)),
            base: SimulatedClient.text(client.document.writersBase),
            claim: ProgramView.claimID(claim),
            changes: ChangeReport(.saved, session: client.session))
        client.observe(
            .writer(.saved(isIdle: machine.lock(of: client.name)?.state == .held), client.status()))
        machine.send(.saved(article, report))
    }

    func release() {
        client.end()
        machine.send(.endSession(client.session))
    }
}
