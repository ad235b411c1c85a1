import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// An editor's own machines are not the office.
@Suite(.long) struct CompanionTests {
    private let article: ArticleID

    init() throws { article = try ArticleID("front-page") }

    @Test(arguments: Desk.Site.allCases, Desk.Companion.allCases)
    func `she saves nothing from a cut until she has synced with a colleague`(
        site: Desk.Site, companion: Desk.Companion
    ) {
        let desk = Desk(at: site, beside: companion)
        desk.ada.claim(article)
        desk.setCut(true)
        desk.cluster.run(.seconds(7))
        #expect(desk.connectivity == .cutOff(site == .office ? .hearsNobody : .hubSilent))
        desk.watch()
        desk.cluster[Desk.cy].claim(article)
        #expect(desk.ada.state.peers.detector.lapsed.isEmpty, "a companion is no witness")
        desk.setCut(false)
        for _ in 0..<3_000 where !desk.ada.maySave(article) { desk.cluster.run(.milliseconds(5)) }
        #expect(desk.ada.lock(article)?.claim.member == desk.cluster[Desk.cy].member)
        #expect(desk.connectivity == .connected)
    }

    @Test(arguments: Desk.Companion.allCases)
    func `a companion's last beacons do not end a cut`(companion: Desk.Companion) {
        let desk = Desk(at: .office, beside: companion)
        desk.setCut(true)
        desk.watch()
        desk.cluster.stop(Desk.companion)
        for _ in 0..<100 {
            desk.cluster.run(.milliseconds(100))
            #expect(desk.connectivity.cutOffReason != nil)
        }
    }

    @Test(arguments: [Desk.Site.office, .branch])
    func `a silent hub keeps the first one in from being alone only on another network`(
        site: Desk.Site
    ) {
        let desk = Desk(at: site, beside: nil)
        desk.cluster.goHome(Desk.cy, Desk.dee, Desk.ada)
        desk.cluster.cutPower(Desk.hub)
        desk.cluster.arrive(Desk.ada)
        #expect(desk.connectivity == (site == .office ? .alone : .cutOff(.hubSilent)))
    }

    @Test(arguments: [nil] + Desk.Companion.allCases)
    func `a hub's goodbye cuts a remote site off`(companion: Desk.Companion?) {
        let desk = Desk(at: .branch, beside: companion)
        desk.cluster.stop(Desk.hub)
        desk.cluster.run(.milliseconds(7_400))
        #expect(desk.connectivity == .cutOff(.hubSilent))
    }

    @Test(arguments: Desk.Companion.allCases, [false, true])
    func `a machine that only its companion hears is cut off`(
        companion: Desk.Companion, isRestarted: Bool
    ) {
        let desk = Desk(at: .office, beside: companion)
        for from in [Desk.ada, Desk.companion] {
            for to in [Desk.cy, Desk.hub, Desk.dee] {
                desk.cluster.simulation.connectivity.cut(from: from, to: to)
            }
        }
        desk.cluster.simulation.connectivityChanged()
        if isRestarted { desk.restartAda() } else { desk.cluster.run(.milliseconds(7_400)) }
        for _ in 0..<150 {
            #expect(desk.connectivity.cutOffReason != nil)
            desk.cluster.run(.milliseconds(200))
        }
        #expect(desk.connectivity == .cutOff(.unheard))
    }

    @Test func `a machine with the editor's name does not make a network known`() {
        let desk = Desk(at: .home, beside: .namesake)
        desk.watch()
        #expect(desk.connectivity == .connected && desk.ada.state.peers.knownNetworks.isEmpty)
    }

    @Test func `a colleague's machine that is off is no hub`() {
        let desk = Desk(at: .branch, beside: nil)
        let ada = desk.ada.host
        ada.configuredPeers = [desk.cluster[Desk.cy].host.endpoint]
        desk.cluster.connect(sites: [[Desk.ada], [0, 1, 2]], tunnels: [(Desk.ada, Desk.cy)])
        desk.cluster.simulation.connectivity.move(Desk.ada, behind: "branch")
        desk.restartAda()
        desk.watch()
        #expect(desk.connectivity == .connected)
        desk.cluster.goHome(Desk.ada, Desk.cy)
        desk.cluster.arrive(Desk.ada)
        #expect(desk.connectivity == .alone)
    }

    @Test(arguments: [nil] + Desk.Companion.allCases)
    func `a move cuts her off until she dismisses it`(companion: Desk.Companion?) {
        let desk = Desk(at: .office, beside: companion)
        desk.ada.claim(article)
        desk.ada.dispatch(.moveAnnounced(true))
        #expect(!desk.watch(), "colleagues are still heard")
        desk.cluster.goHome(Desk.cy, Desk.dee, Desk.hub)
        desk.watch()
        #expect(desk.ada.doubt(article) == .cutOff(.colleaguesMoved))
        desk.ada.dispatch(.moveAnnounced(false))
        #expect(desk.connectivity == (companion == nil ? .alone : .connected))
    }

    @Test(arguments: Desk.Companion.allCases)
    func `colleagues who vanish together stop an editor, but no terminal server`(
        companion: Desk.Companion
    ) {
        let desk = Desk(at: .office, beside: companion)
        desk.cluster[Desk.cy].claim(article)
        desk.cluster.run(.seconds(1))
        [Desk.cy, Desk.dee, Desk.hub].forEach(desk.cluster.cutPower)
        let isShared = companion == .secondUser
        #expect(desk.watch() != isShared)
        #expect(desk.connectivity == (isShared ? .connected : .cutOff(.suspectedPartition)))
        #expect(desk.ada.lock(article)?.condition == (isShared ? .orphaned : .unverified))
    }

    @Test(arguments: Desk.Companion.allCases)
    func `the last out and the first in stay connected`(companion: Desk.Companion) {
        let desk = Desk(at: .office, beside: companion)
        desk.cluster[Desk.cy].claim(article)
        desk.cluster.goHome(Desk.cy, Desk.dee, Desk.hub)
        #expect(!desk.watch() && desk.connectivity == .connected)
        desk.cluster.goHome(Desk.ada, Desk.companion)
        desk.cluster.arrive(Desk.ada, Desk.companion)
        #expect(!desk.watch() && desk.connectivity == .connected)
        #expect(desk.ada.lock(article)?.condition == .orphaned)
        desk.cluster.start(Desk.dee)
        #expect(!desk.watch())
    }

    @Test(arguments: [2, 3])
    func `daemons on one machine that never met another need no network`(members: Int) {
        let cluster = Cluster(members, isStarted: false)
        cluster[1].host.machine = 0
        [0, 1].forEach(cluster.start)
        cluster.run(.seconds(2))
        #expect(cluster[0].state.peers.connectivity == .connected)
        cluster.run(.seconds(30))
        #expect(cluster[0].state.peers.connectivity == .connected)
    }

    @Test func `a newsroom of only her own machines needs no router`() throws {
        let cluster = Cluster.office(3)
        for (one, other) in [(0, 1), (1, 0), (0, 2), (2, 0)] {
            cluster[one].ask(.vouch(cluster[other].member, isOwn: true))
        }
        cluster.run(.seconds(1))
        cluster.simulation.carry([cluster[0].host, cluster[1].host], to: "train")
        cluster.run(.seconds(30))
        #expect(cluster[0].state.peers.connectivity == .connected)
    }

    // MARK: Random days

    /// What Ada has reason to doubt, from the events of the day and who is really working.
    private struct Doubts {
        var isMoveAnnounced = false
        /// Whether she has lost or lacked the way to the office while somebody may have been there.
        var mayColleaguesWork = false

        func forbidSaves(at desk: Desk) -> Bool {
            guard !desk.reachesColleague else { return false }
            let isColleagueWorking = [Desk.cy, Desk.dee].contains { desk.cluster[$0].isAlive }
            let canNotice = desk.site != .office || mayColleaguesWork
            return isMoveAnnounced || isColleagueWorking && canNotice
        }
    }

    private enum Event: CaseIterable {
        case cy, dee, hub, companion, powerCut, cable, restart, move
    }

    private func play(_ event: Event, at desk: Desk, hasCompanion: Bool, _ doubts: inout Doubts) {
        let cluster = desk.cluster
        let reached = desk.reachesColleague
        func toggle(_ index: Int) {
            if cluster[index].isAlive { cluster.stop(index) } else { cluster.start(index) }
        }
        switch event {
        case .cy: toggle(Desk.cy)
        case .dee: toggle(Desk.dee)
        case .companion: if hasCompanion { toggle(Desk.companion) }
        case .powerCut: cluster.cutPower(Desk.dee)
        case .hub: toggle(Desk.hub)
        case .cable:
            if reached { doubts.mayColleaguesWork = true }
            desk.setCut(!desk.isCut)
        case .restart:
            desk.restartAda()
            doubts = Doubts(mayColleaguesWork: true)
        case .move:
            doubts.isMoveAnnounced.toggle()
            desk.ada.dispatch(.moveAnnounced(doubts.isMoveAnnounced))
        }
        cluster.run(.milliseconds(100))
        if desk.reachesColleague { doubts.mayColleaguesWork = false }
    }

    /// The same day is played with and without the companion, which must cost her no save.
    @Test(arguments: Seeds.of(1...18))
    func `a companion neither hides a doubt nor causes one`(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        let site = Desk.Site.allCases[Int(seed % 3)]
        let desk = Desk(at: site, beside: Desk.Companion.allCases[Int(seed / 3 % 3)], seed: seed)
        let lone = Desk(at: site, beside: nil, seed: seed)
        var doubts = Doubts()
        var loneDoubts = Doubts()
        var day: [Event] = []
        for _ in 0..<12 {
            let event = Event.allCases[Int.random(in: 0..<Event.allCases.count, using: &random)]
            day.append(event)
            let wasCutOff = desk.connectivity.cutOffReason != nil
            play(event, at: desk, hasCompanion: true, &doubts)
            play(event, at: lone, hasCompanion: false, &loneDoubts)
            let isInterrupted = desk.watch() && !wasCutOff
            let isLoneInterrupted = lone.watch()
            let story = "\(site) \(day): \(desk.connectivity), alone \(lone.connectivity)"
            let isCutOff = desk.connectivity.cutOffReason != nil
            if doubts.forbidSaves(at: desk) {
                #expect(isCutOff && lone.connectivity.cutOffReason != nil, "\(story)")
            }
            if lone.connectivity.cutOffReason == nil { #expect(!isCutOff, "\(story)") }
            if !isLoneInterrupted { #expect(!isInterrupted, "\(story)") }
        }
    }
}

extension Desk {
    fileprivate var reachesColleague: Bool {
        let reachable = site == .office ? [Self.cy, Self.hub, Self.dee] : [Self.hub]
        return !isCut && reachable.contains { cluster[$0].isAlive }
    }
}
