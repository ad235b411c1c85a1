internal import Newsroom

/// The defaults of the API's requests, and the size and rate limits of its responses and events.
enum NewsroomAPILimits {
    /// The life of an invite that a door delivers: a day, since the newcomer's clock may be fast.
    static let doorInviteSeconds: UInt64 = 86_400
    /// The side effects of a roster change that its confirmation names: a screenful.
    static let namedSideEffects = 32
    /// The maximum number of tenures in one response: several screens, or about 0.5 MB of JSON.
    static let tenures = 1_000
    /// How long the journal may take to be read. A client waits ten seconds for its response.
    static let journalAnswer = Duration.seconds(8)
    /// The polling interval for state that changes without an event, short enough for people.
    static let refresh = Duration.seconds(3)
    /// The most articles and members that such a poll scans on the node's loop: under a
    /// millisecond.
    static let shortScan = 64
    /// The most locks in one `refreshed` event, which is built and written on the node's loop.
    static let locksAtOnce = 64
    /// The most locks in the DevTools export, which repeats them for each of its 50 steps.
    static let devToolsLocks = 500
    /// The number of file alerts that `byline folder list` and the board show.
    static let fileAlerts = 20
    /// The unread alerts that a text may be lost, which are kept in addition to those.
    static let unreadLosses = 100
    /// An overwrite within this time of the same writer's last one updates its alert, so that an
    /// editor's autosave is one alarm.
    static let repeatedOverwrite = Span.seconds(120)
    /// How long a program may take to report a file that the board has opened. LibreOffice needs
    /// several seconds to start.
    static let openingReport = Span.seconds(15)
    /// For how long such a report still withdraws the alert: a day.
    static let openingMemory = Span.seconds(86_400)
    /// How long a folder may be unprotected without a notification, as while a share is mounted.
    static let unprotectedFolder = Span.seconds(60)
    /// The declined folders that are remembered. The oldest makes room.
    static let declinedFolders = 256
    /// The maximum size of an alert's text, enough for a sentence with three article ids.
    static let fileAlertBytes = 2_048
    /// The maximum number of one member's claim and release events that subscribers receive in each
    /// `eventPeriod`. It is enough for a program that claims a whole edition at once.
    static let eventsPerMember = 256
    /// The window of the `eventsPerMember` rate limit.
    static let eventPeriod = Span.seconds(10)
    /// Subscribers get a new snapshot once no event has been dropped for this long.
    static let resyncQuietPeriod = Span.seconds(2)
    /// If events keep being dropped, subscribers get a new snapshot after this long.
    static let resyncDeadline = Span.seconds(30)
    /// How long events are batched for the log, hooks and the desktop. The delay is not noticeable.
    static let sinkPause = Duration.milliseconds(100)
    /// The maximum number of events queued for these sinks, for example while the home's file
    /// system hangs. Further events are dropped.
    static let sinkEvents = 10_000
    /// The maximum number of members listed in a message.
    static let namedMembers = 5
    /// The default time for a holder to answer an ask: enough to read it, and short enough to wait
    /// for.
    static let askSeconds = 120.0
    /// The maximum timeout of a wait: a year and a day, longer than anyone waits.
    static let waitSeconds = 366 * 86_400
    /// The default lifetime of an invite, long enough for a colleague's next day at the office.
    static let inviteSeconds: UInt64 = 7 * 86_400
    /// The maximum lifetime of an invite.
    static let inviteSecondsMax: Int64 = 365 * 86_400
}
