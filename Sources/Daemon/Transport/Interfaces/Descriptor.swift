internal import Glibc

/// A uniquely owned file descriptor that is closed when the value is destroyed.
struct Descriptor: ~Copyable {
    /// The raw descriptor, valid for the lifetime of this value.
    let number: CInt

    /// Takes ownership of a system call's result. Throws with `errno` if the call failed.
    init(_ number: CInt, from call: String) throws(TransportError) {
        guard number >= 0 else { throw .systemCall(call, errorCode: errno) }
        self.number = number
    }

    deinit {
        close(number)
    }

    func duplicate() throws(TransportError) -> Descriptor {
        try Descriptor(fcntl(number, F_DUPFD_CLOEXEC, 0), from: "fcntl(F_DUPFD_CLOEXEC)")
    }

    /// Gives up ownership. The caller must close the returned descriptor.
    consuming func release() -> CInt {
        let number = number
        discard self
        return number
    }

    func setOption(_ level: CInt, _ name: CInt, to value: CInt) throws(TransportError) {
        try setOption(level, name, to: withUnsafeBytes(of: value, Array.init))
    }

    /// Sets a socket option from the raw bytes of its kernel structure.
    func setOption(_ level: CInt, _ name: CInt, to value: [UInt8]) throws(TransportError) {
        guard setsockopt(number, level, name, value, socklen_t(value.count)) == 0 else {
            throw .systemCall("setsockopt(\(level), \(name))", errorCode: errno)
        }
    }
}
