internal import Glibc
internal import Synchronization

/// A delay lock from logind (org.freedesktop.login1(5), `Inhibit`). While it is held, the machine
/// waits before it sleeps, for 5 s by default.
public final class SleepInhibitor: Sendable {
    private let descriptor: Mutex<CInt?>

    init(descriptor: CInt) { self.descriptor = Mutex(descriptor) }

    deinit { release() }

    /// Lets the machine sleep.
    public func release() {
        if let number = descriptor.withLock({ $0.take() }) { close(number) }
    }
}
