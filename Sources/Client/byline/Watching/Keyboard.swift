internal import Dispatch
internal import Glibc

/// Reads key presses from the terminal.
enum Keyboard {
    /// Whether standard input is a terminal.
    static let isPresent = isatty(STDIN_FILENO) == 1

    /// Returns a stream with one element for each later press of Enter. Other keys are ignored.
    static func enterPresses() -> AsyncStream<Void> {
        let (presses, continuation) = AsyncStream<Void>.makeStream(
            bufferingPolicy: .bufferingNewest(1))
        guard isPresent else {
            continuation.finish()
            return presses
        }
        tcflush(STDIN_FILENO, TCIFLUSH)
        DispatchQueue.global().async {
            defer { continuation.finish() }
            var key: UInt8 = 0
            while true {
                let count = read(STDIN_FILENO, &key, 1)
                if count < 0, errno == EINTR { continue }
                guard count == 1 else { return }
                if key == UInt8(ascii: "\n") { continuation.yield() }
            }
        }
        return presses
    }
}
