internal import Foundation
internal import NIOCore

/// The limits of the gateway, which every machine on the network can reach.
enum SeatLimits {
    /// Maximum seats of one host. Each active one is a process.
    static let seats = 32
    /// Maximum concurrent connections. With one more to a seat's daemon for each, they stay below
    /// the usual limit of 1,024 open files.
    static let connections = 384
    /// Maximum concurrent connections from one address: several browsers, with six each.
    static let connectionsPerClient = 32
    /// Maximum concurrent requests and streams of one seat.
    static let requestsPerSeat = 32
    /// How long a client has for the TLS handshake and a whole request, and between two requests.
    static let requestTime = TimeAmount.seconds(10)
    /// How long sent bytes may stay unacknowledged before the browser counts as vanished.
    static let unacknowledgedMilliseconds = 15_000
    /// Wrong sign-in codes from one address, after which it must wait for the end of the period.
    static let failedSignIns = 10
    /// The period in which failed sign-ins are counted.
    static let signInPeriod = Duration.seconds(60)
    /// Maximum addresses whose failed sign-ins are counted in one period.
    static let countedClients = 4_096

    /// Random bytes in a link's code, and in a token. 128 bits cannot be guessed.
    static let codeBytes = 16
    static let tokenBytes = 32
    /// Seconds for which a link from the host is valid. It may wait in a mailbox overnight.
    static let linkLifetime: TimeInterval = 86_400
    /// Seconds for which a link is valid that a guest makes for another device or for a page.
    static let furtherLinkLifetime: TimeInterval = 300
    /// Seconds after which an unused token expires. A new link needs a colleague's help.
    static let tokenLifetime: TimeInterval = 90 * 86_400
    /// Minimum seconds between two recorded uses of a token, because each is a disk write.
    static let tokenWriteInterval: TimeInterval = 86_400
    /// Maximum links, and maximum tokens, of one seat. The one that expires first makes room.
    static let secrets = 32
    /// Maximum unseen alerts of one guest. The oldest makes room.
    static let alerts = 50

    /// How long a seat's daemon runs after its last request or stream. It is longer than a reload,
    /// and than the 10 s after which the daemon releases the claims of a closed page.
    static let idle = Duration.seconds(30)
    /// The same while the guest asks or waits for an article: a working day.
    static let waiting = Duration.seconds(8 * 3_600)
    /// How long a new process may take to answer, and a seat to join.
    static let startSeconds = 20
    /// How long a first request waits for its daemon to sync with the host.
    static let firstSync = Duration.seconds(3)
    /// How long a process may take to stop before it is killed.
    static let stopTime = Duration.seconds(5)
    /// The interval at which a starting process is asked whether it is ready.
    static let startPause = Duration.milliseconds(20)
    /// The delay before a gateway that has ended is started again, after a run and after a failure.
    static let restartDelay = Duration.milliseconds(500)
    static let retryDelay = Duration.seconds(5)
    /// How long the host's answers are reused, and the interval at which seats are checked.
    static let tick = Duration.seconds(1)
    /// Maximum bytes of a process's output that are kept for an error message.
    static let messageBytes = 4_096

    /// Seconds for which the gateway's own certificate is valid. Apple's systems accept 825 days.
    static let certificateLifetime: TimeInterval = 820 * 86_400
    /// Seconds before its end at which that certificate is replaced.
    static let certificateMargin: TimeInterval = 30 * 86_400
    /// Seconds before a certificate ends or is replaced from which the host is warned.
    static let certificateNotice: TimeInterval = 30 * 86_400
    /// The interval at which certificates are read again, because they may have been renewed.
    static let certificateCheck = Duration.seconds(3_600)
}
