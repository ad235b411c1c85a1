internal import Replication

/// The caps of the newsroom's state, and the protocol's times.
public enum NewsroomLimits {
    /// A daemon's version: a semantic version with room for a pre-release tag.
    public static let softwareBytes = 64
    /// How long `status` names a newcomer that was too old: time for its editor to ask an admin.
    public static let outdatedNewcomerShown = Span.seconds(3_600)
    /// An article's id: what fits into a path and a log line.
    public static let articleBytes = 256
    /// An article's title; a headline.
    public static let titleBytes = 256
    /// A claim's note: a sentence for colleagues.
    public static let noteBytes = 256
    /// Why an article was taken over: a sentence for whoever had it.
    public static let reasonBytes = 256
    /// A program's name.
    public static let agentBytes = 64
    /// A revision's name: the longest hash in hexadecimal digits, SHA-512's.
    public static let revisionBytes = 128
    /// The JSON that an application attaches to a claim. With it, the largest claim still fits the
    /// statement size that every released version accepts.
    public static let contextBytes = 1_024
    /// How long a holder's programs get to save before the lock moves.
    /// See Architecture.md, Hand-over.
    public static let yieldDeadline = Span.seconds(5)
    /// Yield requests in one status entry. Further take-overs wait for the deadline.
    public static let yieldRequests = 32
    /// Folder names in one status entry.
    public static let folders = 16
    /// A folder's name, which leaves most of an article's id to the path.
    public static let folderNameBytes = 64
    /// How long after a loss the editor may take the article back.
    public static let undoWindow = Span.seconds(600)
    /// Articles in one claim or release; each may need several of a command's reserved stamps.
    public static let batch = 16
    /// Other members that one says its editor is, too.
    public static let devices = 8
    /// Articles that a session says are being viewed, and that a beacon tells of: what people have
    /// open on a screen.
    public static let viewed = 8
    /// Bytes of their ids in a beacon, which travels every second, and in one datagram.
    public static let viewedBytes = 512
    /// What an asker says to a holder, or the holder to an asker: a sentence.
    public static let messageBytes = 256
    /// An IP address in text, with the interface of a link-local one.
    public static let hostBytes = 64
    /// Claims that one claim may name as superseded: a take-over names one, a quorum's claimant the
    /// few that stand in its way.
    public static let supersedes = 8
    /// Acks in a certificate: a majority of the largest roster.
    public static let certificateAcks = 513
    /// Members of a newsroom: one LAN's editors, ten times over.
    public static let members = 1_024
    /// Facts kept of an admin, or of the recovery key: an invite, an admission, a grant and a
    /// removal for each member of the largest newsroom.
    public static let factsOfAdmin = 4_096
    /// Facts kept of an editor beside its redemption: its names and its leave count, and a later
    /// version may know more.
    public static let factsOfEditor = 16
    /// Bytes of the articles that an invite leaves to an editor who goes on under a fresh key: some
    /// fifty, beside the removals that it names.
    static let inheritedBytes = 1_024
    /// Redemptions of an invite beyond its uses that are let in until an admin's daemon has chosen,
    /// and kept to tell of: a slip needs one, and each more is a key that a thief of the code made.
    public static let rivalRedemptions = 4
    /// Facts that a removal may list as remaining: an invite, a redemption and a grant for each
    /// member, and as many removals.
    public static let remainingFacts = 4_096
    /// Open claims that a voter hands on when others are to vote, in bytes of a fact: some 1,200
    /// with names of usual length. With more, it lets the voters be as they are until some of these
    /// articles are released. A configuration has room for twice as many.
    public static let openClaimBytes = 96 * 1_024
    /// Removals that an invite names: the newest, as many as a newsroom has in some years, in half
    /// of what a statement may have.
    public static let removalsInInvite = 64
    /// Facts in a credential: a chain of four admins; a stranger's message may not be long.
    public static let credentialFacts = 15
    /// Own claims that are held at once.
    public static let ownClaims = 4_096
    /// Released claims that a member keeps within the horizon, if only its articles' terms would be
    /// forgotten with the oldest: many times what an editor releases in a week, and with all else
    /// that it writes within `ReplicationLimits.entriesPerMember`.
    public static let releases = 1_024
    /// Articles without any claim left of which a member keeps what it promised.
    public static let promisedArticles = 4_096
    /// Articles that a member waits for, and wishes and answers of it within the horizon that are
    /// of no use any more: many times what an editor wants, and a small part of its namespace.
    public static let wishes = 512
    /// A sealed datagram: with IPv6 and UDP headers still below the smallest MTU that IPv6 allows
    /// (1,280, RFC 8200 section 5), so nothing is ever fragmented.
    public static let datagramBytes = 1_200
    /// One frame of a link: the largest claim (a certificate of 513 acks of the longest article id)
    /// just fits, and a link that floods holds no more than this in memory.
    public static let frameBytes = 256 * 1_024
    /// An application action's type.
    public static let actionTypeBytes = 128
    /// An application action's payload. One of up to some 500 bytes fits a datagram with the
    /// longest type; a longer one goes over links alone.
    public static let actionPayloadBytes = 16 * 1_024
    /// A member's newest application actions, kept for those who were away.
    public static let actionWindow = 1_000
    /// Bytes of their types and payloads together: what every other member keeps of one.
    public static let actionWindowBytes = 1_024 * 1_024
    /// Bytes of actions with which a subscriber begins: whole windows of some members, and of the
    /// largest newsroom no more than a browser takes in.
    public static let actionBytesTold = 16 * actionWindowBytes
    /// Application actions dropped at once for their age, so that a day's end is no burst.
    public static let actionsExpiredAtOnce = 32
    /// Terms an article's promises are remembered for, and each claimant's newest beside them: only
    /// the newest can be asked about, but one whose claim stands must never be forgotten.
    public static let promisedTerms = 16
    /// Entries in a refusal of an ack: what is certified and what competes; sync brings the rest.
    public static let refusalEntries = 8
    /// Claims that a refusal says stand in the way, and that a claimant remembers: a claim can name
    /// only `supersedes` of them, but some end by themselves.
    public static let obstacles = 32
    /// TCP links that a node opens by itself and keeps.
    public static let activeLinks = 4
    /// TCP links that it opens beyond these to members whose entries no other link brings.
    public static let catchUpLinks = 2
    /// TCP links to members, those that others opened included.
    public static let links = 64
    /// TCP links to keys that are not in the roster, all together: a newcomer needs one for some
    /// milliseconds, and nobody else any.
    public static let strangersLinks = 4
    /// Dials under way at once: what mDNS says is only a hint, and may be a flood.
    public static let dials = 32
    /// Dials begun at one tick, in a newsroom whose beacons are stretched, to members whom nothing
    /// has shown to be alive: if each dialled all others, a morning would be N² handshakes.
    public static let proofDials = 2
    /// Addresses remembered: several a member.
    public static let addresses = 2_048
    /// Addresses at which mDNS speaks of daemons that no known member has: a newcomer needs one
    /// colleague, and a member is dialled by newcomers.
    public static let hints = 64
    /// The same on one host: some run several daemons, none runs many.
    public static let hintsPerHost = 4
    /// Addresses of a member that are only said to be its: by IPv4 and IPv6, on a few networks.
    public static let hintsPerMember = 8
    /// Sessions, open or left behind: tabs and commands of one editor, many times over.
    public static let sessions = 1_024
    /// Claims and releases of which a member is reminded that a crash undid: one that answers many
    /// in the moment before its disk has them is a program.
    public static let reminders = 64
    /// Notices not yet delivered; the oldest go first.
    public static let notices = 1_024

    /// Marks of a journal's changes in one message: about 7 KiB.
    public static let historyMarks = 512
    /// A journal's changes in one message: verifying their signatures takes some 10 ms.
    public static let historyChanges = 64
    /// Questions about a journal over one link: 50,000 changes that both know of, or 25,000 that
    /// one lacks, two weeks' of twenty editors. The next time goes on from there.
    public static let historyQuestions = 400
    /// Between two of them: at most 320 changes a second, a tenth of a LAN at 100 Mbit/s.
    public static let historyPause = Span.milliseconds(200)
    /// How long a peer may take to answer one.
    public static let historyAnswer = Span.seconds(10)
    /// Before a link's other side is asked again, for what it learned from others meanwhile: in a
    /// large newsroom few have a link to whoever comes back.
    public static let historyAgain = Span.seconds(600)
    /// How old a link is before it is asked: what is in the state comes by itself, and first.
    public static let historySettle = Span.seconds(3)
    /// A clock that was ahead had a comparison pass over changes as too old. If the clock has gone
    /// back by more than this, the journal is compared anew; less is its oldest day at most.
    static let historyPassedOver = Span.days(1)

    /// How far one member's words move a node's clock at once, and again in each
    /// `clockAdvancePeriod`: a thousand times what a large newsroom writes in a day, so what is
    /// honestly ahead comes in minutes, and the last stamp, 2^53 - 1, is centuries away.
    public static let clockAdvance: UInt64 = 1 << 24
    /// See `clockAdvance`.
    static let clockAdvancePeriod = Span.seconds(60)
    /// How far a newcomer's first greeting moves its clock: more than a newsroom ever writes.
    static let firstClockAdvance: UInt64 = 1 << 40
    /// A member that moved the clock by more than this within about `clockWatch` drives it: work
    /// takes some thousands of stamps a day.
    static let clockDriven: UInt64 = 1 << 22
    /// See `clockDriven`: a night, so that whoever looks in the morning still sees who it was.
    static let clockWatch = Span.days(1)

    /// Entries taken in of one member at once, and again in each `entriesPeriod`: its namespace
    /// twice, as when its daemon restarts and collects tombstones. At some 550 a second a flood
    /// takes a thirtieth of a core.
    static let entriesAtOnce = UInt64(2 * ReplicationLimits.entriesPerMember)
    /// See `entriesAtOnce`.
    static let entriesPeriod = Span.seconds(30)
    /// Before others are asked again for entries that were not taken in yet.
    static let deferralPause = Span.seconds(2)
    /// Claims of one member that are acknowledged and remembered: twice what its namespace holds;
    /// those that it ended are forgotten in time. A claim beyond counts all the same.
    static let promisesToOne = 2 * ReplicationLimits.entriesPerMember
    /// Articles that one member left to another unasked, and that this one still has: an evening's
    /// work. More would fill the receiver's own quota of claims.
    public static let openGifts = 16
    /// How long a member that wanted more than a quota, or wrote two things as one, is named.
    static let excessShown = Span.days(1)

    /// Wall clocks that differ by more than this are told of: people read times to the minute.
    public static let clockTolerance = Span.seconds(120)
    /// How long a member gathers the acks that it owes: nobody waits for them, and in a busy moment
    /// many are one transaction and one packet.
    public static let gathering = Span.milliseconds(100)
    /// Between two ticks: often enough that a break in the beacons is noticed within a fifth of
    /// their period.
    public static let tick = Span.milliseconds(200)
    /// Between two beacons, before jitter and scaling.
    public static let beaconPeriod = Span.seconds(1)
    /// Until a beacon follows a write: as long as nobody minds who missed the datagram, and long
    /// enough for many writes to share one.
    static let beaconAfterWrite = Span.milliseconds(250)
    /// Members up to which the period is not stretched, so that a LAN carries about as many
    /// beacons a second (RTCP scales its reports in the same way, RFC 3550 section 6.2).
    public static let unscaledMembers = 64
    /// Missed beacons after which a member is quiet.
    public static let quietAfterBeacons: Int64 = 3
    /// Without a fresh beacon by any path a member is gone.
    public static let goneAfter = Span.seconds(5)
    /// A holder that is gone for this long leaves an orphan.
    public static let orphanGrace = Span.seconds(15)
    /// Between two notes on disk that the daemon is alive: the horizon is counted from the last.
    public static let alivePeriod = Span.seconds(600)
    /// Members are told that no admin was heard for this long: longer than holidays, and early
    /// enough to find the founder's paper.
    public static let adminsMissing = Span.days(30)
    /// Before what a full disk refused is tried again.
    public static let diskPause = Span.seconds(1)
    /// Claims are remembered, and silent members kept, for this long.
    public static let horizon = Span.days(7)
    /// A session's claims are released this long after its last connection closed: a tab reloads
    /// and a daemon restarts within it, and nobody waits longer for a closed tab.
    public static let sessionGrace = Span.seconds(10)
    /// A holder who is asked for an article has at least this long: to read the question, and to
    /// look up from the text.
    public static let askAtLeast = Span.seconds(30)
    /// How long a holder may be given to answer: beyond a day nobody remembers the question.
    public static let askWithin = Span.days(1)
    /// How long an asker stays in line beyond the time that the holder promised: people run late.
    public static let laterGrace = Span.seconds(3_600)
    /// A vacant article is kept this long for whose turn it is, then for the next: longer than a
    /// session's grace, and for whoever is gone nobody waits at all.
    public static let offerTurn = Span.seconds(15)
    /// Between two claims that a member makes by itself because it is its turn. Where stamps cannot
    /// rise any more no claim ends a turn, and members who wait would answer each other for ever.
    static let turnPause = Span.seconds(1)
    /// Whoever did something within this time is at work; nobody takes an article from them without
    /// being asked twice.
    public static let activeFor = Span.seconds(120)
    /// Idle times travel in whole numbers of this: nobody need know to the second.
    public static let idleGrain = Span.seconds(60)
    /// Application actions are kept for this long, for those who were away.
    public static let actionAge = Span.days(1)
    /// Between two collections of tombstones: each has all that is live written again.
    public static let collectPause = Span.seconds(3_600)
    /// The same while there are too many of them.
    public static let crowdedPause = Span.seconds(1)
    /// Beacons that a beacon echoes: with four of the newest, of several senders, whoever has heard
    /// one of them knows that it is fresh.
    public static let echoes = 4
    /// Beacons remembered by their marks: some seconds' worth of a LAN's.
    public static let marks = 512
    /// How long a request for beacons has those that follow relayed, in beacon periods.
    public static let feedBeacons: Int64 = 10
    /// Others that are asked for a fresh beacon of a quiet member (SWIM's indirect probes).
    public static let probedThrough = 3
    /// First pause after a failed dial; doubles, for a member up to as many of these as members are
    /// missing, at most up to `dialPauseMax`.
    public static let dialPause = Span.milliseconds(500)
    /// The longest pause between two dials of one address.
    public static let dialPauseMax = Span.seconds(30)
    /// The same while beacons of whoever should be there are heard.
    public static let dialPauseHeard = Span.seconds(2)
    /// First pause before a refused claim is made again, or an unanswered one sent again; doubles,
    /// with jitter, up to `attemptPauseMax`.
    public static let attemptPause = Span.milliseconds(400)
    /// The longest pause between two attempts to get a claim certified: a newsroom's minority waits
    /// for hours, and each attempt is only a packet or two.
    public static let attemptPauseMax = Span.seconds(8)
    /// How long one side of a link may be behind without getting on before people are told: many
    /// times what a sync takes, with every peer asked.
    public static let standstill = Span.seconds(30)
    /// Between two digests to the same link while it is known to hold more and brings nothing.
    public static let syncPause = Span.milliseconds(400)
    /// Before the same link is shown again all of a member of whom its other side holds something
    /// else: only a member that signs two writes of one version costs that.
    static let comparisonPause = Span.seconds(5)
    /// Beacon periods before a lock of which its holder's new run says nothing is free.
    public static let vanishedBeacons: Int64 = 3
    /// Runs of this daemon that it remembers as its own: others' relays speak of the last few.
    public static let ownRuns = 16
    /// Beacons in which a newer run of the own key is named before it is taken for one that is
    /// over.
    public static let twinAnswerBeacons: Int64 = 2
    /// Between two new instances above runs of the same key that do not answer.
    public static let renewalPause = Span.seconds(10)
    /// How long an admin waits before it rotates the newsroom's key, and again for each admin who
    /// is here and comes before it, so that usually one does.
    public static let rotationDelay = Span.milliseconds(500)
    /// Before an ordered key that did not come is ordered again: sealing it is work.
    public static let rotationRetry = Span.seconds(10)
    /// How long a voter waits before it has others vote, and again for each voter who is here and
    /// comes before it: several who join together are one change.
    static let ballotDelay = Span.milliseconds(500)
    /// Before a voter joins another ballot of the same member; doubles with each. An honest one
    /// waits twice as long, and a dishonest one leaves the others time to decide.
    static let leastBallotPause = Span.milliseconds(100)
    /// Between two ballots for which a voter seals though nobody else is to vote: claims wait
    /// meanwhile, and one member may not keep them waiting.
    static let needlessBallotPause = Span.seconds(10)
    /// How long packets under the key before the last are still opened: those on their way.
    public static let keyOverlap = Span.seconds(10)
    /// How long a newcomer that was refused for good waits for others to let it in: whoever refused
    /// it may be wrong, or a machine that was removed.
    static let secondOpinion = Span.seconds(2)
    /// A link must greet within this time.
    public static let greetWithin = Span.seconds(5)

    /// Networks that are remembered as offices: a few sites, each with wire and Wi-Fi.
    public static let knownNetworks = 8
    /// The longest subnet or link-layer address in text.
    public static let networkBytes = 64
    /// Between two surveys of the network while nobody is heard.
    static let surveyPeriod = Span.seconds(2)
    /// How long a survey counts, and may take: one lost survey changes nothing.
    static let surveyValid = Span.seconds(6)
    /// How long a gateway's answer counts. The kernel confirms a neighbour within 50 s.
    static let gatewayValid = Span.seconds(60)
    /// The longest pause between two lookups of the network that peers are on.
    static let identificationPauseMax = Span.seconds(60)
    /// Two peers that fall silent within this time, without a goodbye, suggest a partition.
    static let jointSilence = Span.seconds(10)
    /// How long a node stays alone after the first sign of a colleague: enough to dial and sync.
    package static let arrivalGrace = Span.seconds(3)
    /// How long an announced sleep may take to begin. Some systems let programs delay it by 30 s.
    static let sleepDelay = Span.seconds(35)
    /// Saves remembered of one article, by which an older copy is recognised.
    static let savesPerArticle = 32
    /// Saves remembered that one member reported: 90 a day for as long as they are kept.
    static let savesPerMember = 8_192
    /// How long an article's revisions are kept after its last save, as its history is by default.
    package static let revisionsKept = Span.days(90)
}
