internal import ArgumentParser
internal import BylineClient
internal import Glibc
internal import Newsroom
internal import Replication
internal import Storage
internal import SystemPackage
internal import Wire

/// Takes a home from its newsroom into another one. The new one is founded or joined in a staging
/// directory first, so a failure leaves the editor where she was, with her locks.
struct NewsroomChange {
    private let home: HomeLocation
    private let swap: HomeSwap
    /// Whether the editor has agreed to leave colleagues behind.
    private let isConfirmed: Bool

    /// Returns nil for a home without a newsroom.
    init?(of home: HomeLocation, isConfirmed: Bool) async throws {
        self.home = home
        self.isConfirmed = isConfirmed
        swap = HomeSwap(home: home.directory)
        try await Self.resume(at: home)
        guard StoredMembership(of: home) != nil else { return nil }
        try requireFreedom()
        // Before the invitation is spent, and before the daemon is stopped.
        try swap.rehearse()
    }

    /// Completes a change that an earlier process has begun, and returns a warning if it has one.
    @discardableResult
    static func resume(at home: HomeLocation) async throws -> String? {
        guard HomeSwap(home: home.directory).isUnderWay else { return nil }
        let lock = try Home.lock(at: home.state)
        let warning = try await complete(at: home).warning
        lock.release()
        return warning
    }

    func found(_ name: Text, policy: LockPolicy, by names: Names) async throws -> Membership {
        try swap.discardStaging()
        let founded = try Membership.found(name, policy: policy, by: names, at: swap.staging.string)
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
        let staged = try? Home.open(at: swap.staging.string).newsroom
        if staged != attempt.code.newsroom {
            if staged != nil { try swap.discardStaging() }
            var attempt = attempt
            // The daemon may be listening on the configured port.
            attempt.home = swap.staging.string
            attempt.options.port = nil
            try await attempt.join(within: limit)
        }
        return try await finish(
            Membership(of: swap.staging.string), clockStep: NewsroomLimits.clockAdvance)
    }

    /// Sets the newsroom aside without a successor, and returns where it is. The daemon must have
    /// been asked to stop.
    func leave() async throws -> String {
        let lock = try await swap.lock()
        try requireFreedom()
        try swap.discardStaging()
        try swap.begin()
        let aside = try swap.complete()
        try swap.discardStaging()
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
        // Ctrl-C would now leave her without a daemon, and lose the only copy of a recovery code.
        signal(SIGINT, SIG_IGN)
        try await Helper(home: home).perform(.stopDaemon)
        let lock = try await swap.lock()
        var uninvited: Uninvited?
        if let old = try HomeSurvey.boot(at: home.state) {
            uninvited = try HomeSurvey.boot(at: swap.staging.string).flatMap {
                Uninvited(of: old, in: $0)
            }
            try uninvited?.store(in: swap.staging.string)
            try carryClock(old.ceiling, atMost: clockStep)
            try recordFormerNewsroom(old.newsroom)
        }
        try swap.begin()
        let (aside, warning) = try await Self.complete(at: home)
        lock.release()
        var membership = Membership(
            newsroom: staged.newsroom, name: staged.name, member: staged.member,
            editor: staged.editor, device: staged.device, home: home.state,
            recovery: staged.recovery)
        let warnings = [staged.warning, warning].compactMap(\.self)
        membership.former = aside
        membership.uninvited = uninvited
        membership.warning = warnings.isEmpty ? nil : warnings.joined(separator: "; also, ")
        return membership
    }

    /// Swaps the files, releases the old newsroom's articles, and saves its history. The caller
    /// holds the lock.
    private static func complete(at home: HomeLocation) async throws -> (
        aside: String, warning: String?
    ) {
        let swap = HomeSwap(home: home.directory)
        let aside = try swap.complete()
        var warning: String?
        do {
            let options = try lastRunOptions(of: home)
            try await Helper(home: home).perform(.retire(home: aside, options: options))
        } catch {
            warning =
                "the old history is not saved as CSV; run `bylined` and `byline history --csv` "
                + "with the data directory \(aside)"
        }
        try swap.discardStaging()
        return (aside, warning)
    }

    /// Stores the tag of the last newsroom in which she had colleagues.
    ///
    /// Grace leaves the Gazette for a new "Curier", and replaces that at once with the "Courier".
    /// Her machine still announces the Gazette, where Noor is.
    private func recordFormerNewsroom(_ old: NewsroomID) throws {
        let hadColleagues = StoredMembership(of: home)?.colleagues != 0
        let former =
            hadColleagues ? "\(NewsroomTag(old))" : DatedTag.read(DatedTag.former, in: home.state)
        let new = try Home.open(at: swap.staging.string).newsroom
        guard let former, former != "\(NewsroomTag(new))" else { return }
        try DatedTag.write(former, as: DatedTag.former, in: swap.staging.string)
    }

    /// A store that compares tokens has seen those of the old newsroom.
    private func carryClock(_ ceiling: LamportStamp, atMost step: UInt64) throws {
        let new = try Home.open(at: swap.staging.string)
        let repository = try new.repository()
        let start = try repository.load(member: new.identity.member, newsroom: new.newsroom).ceiling
        try repository.write([.ceiling(min(ceiling, start.advanced(by: step)))])
        try repository.close()
    }

    /// The home's settings that the old newsroom's last run must keep to.
    private static func lastRunOptions(of home: HomeLocation) throws -> [String] {
        let options = try Bylined.parse(Settings.effective(at: home, beside: []).arguments)
        return ["--history-days=\(options.historyDays)"]
            + options.network.interfacesOrAliases.map { "--interface=\($0)" }
    }
}
