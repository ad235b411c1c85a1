/// The exit statuses of `byline`.
enum ExitStatus: Int32 {
    case other = 1
    /// Someone else holds the article, or this member does not hold the article to release.
    case notHeld = 3
    case pending = 4
    case noDaemon = 5
    case unverified = 6
    /// `byline doctor` found a problem.
    case unhealthy = 7
    /// `EX_USAGE` of sysexits.h.
    case usage = 64
    /// `EX_IOERR`: writing to standard output failed.
    case output = 74
}

struct Failure: Error {
    let status: ExitStatus
    /// The error message, with its subject, cause and next step; nil to exit silently.
    let message: String?

    init(_ status: ExitStatus, _ message: String?) {
        self.status = status
        self.message = message
    }
}
