internal import Dispatch
internal import Glibc

/// Detects that the reader of standard output, such as `head` on a pipe, has closed it.
struct OutputReader {
    /// Yields one element when the reader is gone.
    let closed: AsyncStream<Void>

    /// Starts monitoring. If standard output is a file, the stream never yields.
    init() {
        let (leaves, continuation) = AsyncStream<Void>.makeStream()
        self.closed = leaves
        DispatchQueue.global().async {
            // No events are requested: poll(2) always reports a closed pipe or a terminal hangup.
            var output = pollfd(fd: STDOUT_FILENO, events: 0, revents: 0)
            while poll(&output, 1, -1) < 0, errno == EINTR {}
            if output.revents & Int16(POLLERR | POLLHUP) != 0 { continuation.yield() }
        }
    }
}
