import Newsroom
import Simulator

/// A run that once found a bug.
struct RegressionSeed: Sendable, CustomStringConvertible {
    /// A description of the bug.
    let name: String
    /// The options of the run.
    let options: Options

    /// The seed and the bug.
    var description: String { "seed \(options.seed): \(name)" }

    /// All regression seeds. A change to the random draws turns old seeds into different runs. They
    /// then protect less, but are still kept.
    static let all = [
        runs(
            .advisory, .all,
            [
                13: "an ack left after the disk had refused its promise",
                2305: "a removed machine got the key that was made without it",
                2377: "a removed machine got the key another way",
                10_183: "of two members one stayed deaf to the other after its clone was gone",
                141: "the holder of an orphan was heard by its taker's peers",
                372: "an echo of an old beacon raised the dead",
                162: "a member back after a partition was not dialled for half a minute",
                434: "a member stayed unheard after its clone was gone",
                15: "at the end of the numbers a member broke its promise to another",
                92: "the grace was counted from the tick that missed a member",
                369:
                    "a holder was heard by peers of whoever took its orphan, by multicast alone",
                20_064: "a nap was noticed a tick too late",
                302_028: "acks were tallied of a claim that a removal made give way",
                302_096:
                    "watchers were not told of a claim made right after the last one was dropped",
                303_193: "who heard nobody was not dialled, and dialled nobody, for half a minute",
                402_589: "one way of a link was cut, and nobody dialled for half a minute",
                540_022: "a removed machine got the key from who had forgotten its removal",
                522_493: "a promise that was forgotten beyond the cap was given again",
                600_039: "a promise that was forgotten with its article's claims was given again",
                47_011_313: "a recorded datagram reminded a member of a claim that it had released",
                41_000_547: "one of three machines with one key was told that it is alone",
                56_006_509: "a claim made after a sleep counted as old once the wall clock jumped",
                56_006_927: "a restart made room for more gifts from one member",
            ]),
        runs(
            .quorum, .all,
            [
                204: "a member whose clone had a newer run stayed unheard",
                33_000_034: "a member that was let back in was reminded of what it had released",
                206: "voters were bound by a configuration that nobody could follow",
                175: "a claimant did not promise its own claim once it might",
                85: "an answer came after the sleep that made its claim too old",
                9: "promises were told apart by claim, not by article",
                1981: "a claimant refused its own claim for ever",
                18: "a member stayed unheard while its clone's run was the newest",
                1467: "a run that nobody could show any more silenced its member",
                1521: "recorded beacons raised a run that was forgotten",
                46: "a joiner that restarted stayed unverified",
                221: "an entry nobody had room for was passed on for ever",
                302_375: "watchers were not told of an older claim that decided again",
                303_348: "a machine that woke up took beacons of before its sleep for new",
                508_833: "a claim that its owner held back was taken for ended",
                504_787: "a machine that woke up believed that all others were down still",
            ]),
        runs(
            .advisory, .disk,
            [
                32: "a dial that waited for a refused ceiling was never made",
                13: "a promise on the disk was forgotten when its repetition was refused",
                60: "watchers were told of an article's holders in the wrong order",
                22: "a removed member gave acks",
            ]),
        runs(
            .advisory, .network,
            [
                27: "a late joiner missed mDNS",
                23: "acks of removed members were counted",
            ]),
        runs(
            .advisory, .all, sessions: true, lines: true,
            [
                501_194:
                    "a machine that woke up took a datagram of before its sleep for a sync",
                577_230:
                    "at the end of stamps a restarted holder gave its article away again and again",
                3_000_281: "who took a turn as it heard that it lacks nothing was not believed",
            ]),
        runs(.advisory, .identity, [5: "a clone seen too soon was never renewed above"]),
        runs(.advisory, .process, [16: "a machine that woke up showed its locks as held"]),
        runs(.quorum, [.process, .disk], [200: "a member ended its claim before its disk had it"]),
        runs(
            .quorum, .all, sessions: true,
            [
                400_776:
                    "halves without multicast did not dial each other for half a minute"
            ]),
        runs(
            .quorum, .all, sessions: true, lines: true,
            [
                513_987: "who had got its article stood in line again with its next claim",
                47_010_979: "a holder whose certificate fell was told of a release",
                51_500_548:
                    "a beacon that came in a link's pause had nobody ask for what it showed",
                3_000_458: "whose session ended while it lied to others was held to that session",
            ]),
        runs(
            .advisory, .all, sessions: true, lines: true,
            [
                33: "two pairs of machines with two keys closed the links that joined them",
                47_005_977: "a claim went past the line while a lock had vanished with a crash",
                56_015_323: "a claim that was renewed and lost at once was also shown as released",
            ]),
        runs(
            .advisory, .none, nodes: 8,
            [
                4: "a crashed holder's last beacon kept it alive at each node in turn"
            ]),
        runs(
            .quorum, .all, sessions: true, lines: true,
            [
                55_001_436: "an admission was sent before it was on disk, and lost in a crash"
            ]),
        runs(
            .advisory, .all, writers: true,
            [68: "a clock that was just set ahead expired revisions"]),
        runs(
            .quorum, .all, writers: true,
            [346: "a node that had just started claimed a gift for a member whom it heard"]),
    ].flatMap(\.self)

    private static func runs(
        _ policy: LockPolicy, _ faults: FaultKinds, nodes: Int? = nil, sessions: Bool = false,
        lines: Bool = false, writers: Bool = false, _ names: KeyValuePairs<UInt64, String>
    ) -> [RegressionSeed] {
        names.map { seed, name in
            var options = Options(seed: seed, policy: policy, faults: faults)
            options.nodes = nodes
            options.hasSessions = sessions
            options.hasLines = lines
            options.hasWriters = writers
            return RegressionSeed(name: name, options: options)
        }
    }
}
