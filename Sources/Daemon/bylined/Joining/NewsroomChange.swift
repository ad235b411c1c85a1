internal import ArgumentParser
internal import BylineClient
internal import Newsroom
internal import Replication
internal import Storage
internal import Wire

/// Takes a home from its newsroom into another one. The new one is founded or joined in a staging
/// directory first, so a failure leaves the editor where she was, with her locks.
struct NewsroomChange {
    private let home: HomeLocation
    private let swap: HomeSwap
    /// Whether the editor has agreed to leave colleagues behind.
    private let isConfirmed: Bool

    /// Returns nil for a home without a newsroom.
    init?(of home: HomeLocation, isConfirmed: Bool) throws {
        (self.home, self.isConfirmed, swap) = (home, isConfirmed, HomeSwap(home: home.state))
        try swap.resume()
        guard StoredMembership(of: home) != nil else { return nil }
        try requireFreedom()
    }

    func found(_ name: Text, policy: LockPolicy, by names: Names) async throws -> Membership {
        try swap.discardStaging()
        let founded = try Membership.found(name, policy: policy, by: names, at: swap.staging)
        // Its newcomers accept a large first step of their clocks.
        return try await finish(founded, clockStep: NewsroomLimits.firstClockAdvance / 2)
    }

    func join(_ attempt: JoinAttempt, within limit: Duration) async throws -> Membership {
        let isSameNewsroom = try HomeSurvey.boot(at: home.state)?.newsroom == attempt.code.newsroom
        if isSameNewsroom, StoredMembership(of: home)?.member != nil {
            throw Obstacle(
                "this code is for the newsroom that you are in; ask for one of the new newsroom")
        }
        // An interrupted attempt may have spent the invite, so its key or its newsroom is kept.
        let staged = try? Home.open(at: swap.staging).newsroom
        if staged != attempt.code.newsroom {
            if staged != nil { try swap.discardStaging() }
            var attempt = attempt
            // The daemon may be listening on the configured port.
            (attempt.home, attempt.options.port) = (swap.staging, nil)
            try await attempt.join(within: limit)
        }
        return try await finish(
            Membership(of: swap.staging), clockStep: NewsroomLimits.clockAdvance)
    }

    /// Sets the newsroom aside without a successor, and returns where it is. The daemon must have
    /// been asked to stop.
    func leave() async throws -> String {
        let lock = try await swap.lock()
        try requireFreedom()
        try swap.discardStaging()
        let aside = try swap.begin()
        try swap.complete()
        lock.release()
        return aside
    }

    private func requireFreedom() throws {
        guard let stored = StoredMembership(of: home) else { return }
        guard isConfirmed || stored.maySetAside else {
            throw Obstacle(
                "\(stored.newsroom) has other members, so nothing was moved; use --replace")
        }
        if isConfirmed, let refusal = stored.unsavedRefusal { throw Obstacle(refusal) }
    }

    private func finish(_ staged: Membership, clockStep: UInt64) async throws -> Membership {
        try requireFreedom()
        try await Helper(home: home).perform(.stopDaemon)
        let lock = try await swap.lock()
        let stored = StoredMembership(of: home)
        if let old = try HomeSurvey.boot(at: home.state) {
            try carryClock(old.ceiling, atMost: clockStep)
            if "\(old.newsroom)" != staged.newsroom, stored?.colleagues != 0 {
                try DatedTag.write(
                    "\(NewsroomTag(old.newsroom))", as: DatedTag.former, in: swap.staging)
            }
        }
        let aside = try swap.begin()
        try swap.complete()
        lock.release()
        var membership = Membership(
            newsroom: staged.newsroom, name: staged.name, member: staged.member,
            editor: staged.editor, device: staged.device, home: home.state,
            recovery: staged.recovery)
        var warnings = [staged.warning].compactMap(\.self)
        do {
            try await Helper(home: home).perform(.retire(home: aside, options: lastRunOptions()))
        } catch {
            warnings.append(
                "the old history is not saved as CSV; run `bylined` and `byline history --csv` "
                    + "with the home \(aside)")
        }
        membership.former = aside
        membership.warning = warnings.isEmpty ? nil : warnings.joined(separator: "; also, ")
        return membership
    }

    /// A store that compares tokens has seen those of the old newsroom.
    private func carryClock(_ ceiling: LamportStamp, atMost step: UInt64) throws {
        let new = try Home.open(at: swap.staging)
        let repository = try new.repository()
        let start = try repository.load(member: new.identity.member, newsroom: new.newsroom).ceiling
        try repository.write([.ceiling(min(ceiling, start.advanced(by: step)))])
        try repository.close()
    }

    /// The home's settings that the old newsroom's last run must keep to.
    private func lastRunOptions() throws -> [String] {
        let options = try Bylined.parse(Settings.effective(at: home, beside: []).arguments)
        return ["--history-days=\(options.historyDays)"]
            + options.network.interfaces.map { "--interface=\($0)" }
    }
}
