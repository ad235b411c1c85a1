internal import Newsroom
internal import Replication
internal import Wire

/// A year in a small office: short working days, with days or weeks between them. Freelancers
/// vanish, backups are restored, and every admin is replaced, the founder too.
///
/// Most seeds have a machine that never restarts. After a hundred idle days, no node may keep a
/// claim or save of an article that no vanished member holds.
final class WorkingYear {
    private let simulation: Simulation
    private let office: SimulatedOffice
    private var random: SplitMix64
    private var backup: (host: Host, disk: Disk)?

    /// The days between two meetings. With the working days and the last pause, they make a year.
    private static let pauses = [1, 1, 2, 3, 5, 5, 9, 14, 21, 35, 60, 97]

    init(_ simulation: Simulation) {
        self.simulation = simulation
        office = SimulatedOffice(simulation)
        random = SplitMix64(seed: simulation.options.seed ^ 0x7965_6172)
    }

    func play() {
        // A year's articles are too few for the real limit.
        simulation.retention.promises = 0
        office.open(members: max(4, simulation.options.nodes ?? 4))
        if Int.random(in: 0..<3, using: &random) > 0 { office.alwaysOn = simulation.hosts[1] }
        var agenda = [
            appoint, appoint, loseFreelancer, removeVanished, dismissAdmin, dismissAdmin,
            loseFreelancer, recover, dismissAdmin,
        ][...]
        for pause in Self.pauses.shuffled(using: &random) {
            office.passNight()
            office.gather(includingHolidays: false)
            if isQuorate { agenda.popFirst()?() }
            simulation.observe(.settled)
            HistoryCheck(simulation: simulation).expectOpenTenuresToBeLocks()
            office.close()
            copyOrRestoreDisk()
            office.pass(days: pause)
            office.store.publish()
            office.workDay()
        }
        office.pass(days: 1)
        office.gather(includingHolidays: true)
        HistoryCheck(simulation: simulation).expectKnownEnds()
        for item in agenda { item() }
        for days in [99, 1] {
            office.close()
            office.pass(days: days)
            office.finish()
            simulation.observe(.settled)
            HistoryCheck(simulation: simulation).expectOpenTenuresToBeLocks()
        }
        checkTurnover()
        checkSizes()
    }

    // MARK: Turnover

    private var roster: Roster { simulation.knownFacts.roster }

    /// The admins who are present, in the order in which they joined.
    private var admins: [Host] {
        simulation.newsroomHosts.filter { roster.members[$0.member]?.role == .admin }
    }

    /// Whether all admins are present, and a majority would be left after a removal.
    private var isQuorate: Bool {
        admins.count == roster.members.values.count { $0.role == .admin }
            && (simulation.newsroomHosts.count - 1) * 2 > roster.members.count
    }

    private func order(_ command: Command, by host: Host?) {
        guard let host else { return }
        simulation.ask(command, host)
        simulation.run(.seconds(4))
    }

    private func hire() -> Host? {
        guard let admin = admins.randomElement(using: &random),
            let joiner = simulation.invite(1, by: admin, using: &random, { .invite($0) }).first
        else { return nil }
        joiner.clock.wallOffset = admin.clock.wallOffset
        office.hire(joiner)
        simulation.run(.seconds(1))
        simulation.start(joiner)
        simulation.run(.seconds(12))
        return joiner
    }

    private func appoint() {
        if let joiner = hire() { order(.grant(joiner.member), by: admins.last) }
    }

    /// A freelancer vanishes with unsaved changes. A colleague takes over, and releases.
    private func loseFreelancer() {
        guard let freelancer = hire(), let article = try? ArticleID("column-\(freelancer.index)")
        else { return }
        order(.claim(article, ClaimDetails(), offline: false), by: freelancer)
        order(.reportChanges(article, ChangeReport(.unsaved)), by: freelancer)
        office.lose(freelancer)
        simulation.run(.seconds(8))
        free(article)
    }

    private func free(_ article: ArticleID) {
        // A restored backup may lack the release, which I16 exempts.
        let restored = simulation.options.seed % 3 == 0 ? simulation.hosts[2].index : nil
        let colleague = simulation.newsroomHosts.filter { $0.index != restored }
            .randomElement(using: &random)
        order(.take(article, ClaimDetails(), offline: false, .confirmed), by: colleague)
        order(.release(article), by: colleague)
    }

    private func removeVanished() {
        for index in office.gone.sorted() {
            order(.remove(simulation.hosts[index].member), by: admins.last)
        }
    }

    /// The most senior admin removes another one.
    private func dismissAdmin() {
        for target in admins.shuffled(using: &random) {
            let senior = admins.first {
                $0.process?.state.membership.refusal(of: .removal, of: target.member) == nil
            }
            guard senior != nil else { continue }
            order(.remove(target.member), by: senior)
            office.lose(target)
            return
        }
    }

    private func recover() {
        guard let recipient = hire(), let state = recipient.process?.state,
            let grant = try? Founding.recovery(
                code: simulation.founded.recovery, .grant(Grant(member: recipient.member)),
                in: recipient.newsroom, lamport: state.node.clock.now.advanced())
        else { return }
        order(.adopt(grant), by: recipient)
    }

    /// Every third year, one machine is backed up and later restored.
    private func copyOrRestoreDisk() {
        guard simulation.options.seed % 3 == 0, Int.random(in: 0..<3, using: &random) == 0 else {
            return
        }
        guard let (host, disk) = backup.take() else {
            backup = (simulation.hosts[2], simulation.hosts[2].disk)
            return
        }
        simulation.cutPower(host)
        host.isAsleep = false
        simulation.taint(host)
        host.disk = disk
    }

    // MARK: The end of the year

    private func checkTurnover() {
        guard admins.map(\.index) != [simulation.hosts.count - 1] || roster.removed.count != 4
        else { return }
        simulation.fail(
            .removals,
            "the year ends with the admins \(admins.map(\.index)) and \(roster.removed.count) "
                + "removed keys")
    }

    /// After a hundred days without work, only the vanished member's articles may take any room.
    private func checkSizes() {
        let vanished = office.gone.sorted().map { simulation.hosts[$0] }
            .filter { roster.includes($0.member) }
        let excused = Set(vanished.flatMap { $0.boot.ownClaims.map(\.article) })
        for host in simulation.newsroomHosts {
            let boot = host.boot
            var kept = boot.ownClaims.map(\.article) + boot.memory.saves.map(\.article)
            for case .claim(let article) in boot.memory.peerEntries.map(\.key) {
                kept.append(article)
            }
            kept += host.process?.state.locking.claims.lockTable.contests.keys.sorted() ?? []
            if let article = kept.first(where: { !excused.contains($0) }) {
                simulation.fail(.caps, "node \(host.index) still keeps \(article)")
            }
            if boot.promises.count > 2 * excused.count {
                simulation.fail(.caps, "node \(host.index) keeps \(boot.promises.count) promises")
            }
        }
    }
}

extension Host {
    fileprivate var boot: Boot { disk.boot(member: member, newsroom: newsroom) }
}
