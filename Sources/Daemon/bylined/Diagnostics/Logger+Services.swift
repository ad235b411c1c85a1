internal import Logging

extension Logger {
    /// The logger for the service library. Its debug lines dump each service as an object, with the
    /// member's key among the fields.
    var forServiceGroup: Logger {
        var logger = self
        logger.logLevel = max(logLevel, .info)
        return logger
    }
}
