package import Glibc

/// A Unix socket's address (unix(7)): a path, or after `@` a name in the abstract namespace.
package struct UnixAddress: Sendable {
    private let name: [UInt8]

    /// Creates an address; nil if `name` is empty or longer than ``Limits/socketPathBytes``.
    package init?(_ name: String) {
        self.name = Array(name.utf8)
        guard !name.isEmpty, self.name.count <= Limits.socketPathBytes else { return nil }
    }

    /// Calls `body` with the address in the form that system calls such as connect(2) take.
    package func with<Result>(_ body: (UnsafePointer<sockaddr>, socklen_t) -> Result) -> Result {
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: name) }
        let isAbstract = name[0] == UInt8(ascii: "@")
        if isAbstract { address.sun_path.0 = 0 }
        // A path is NUL-terminated, but an abstract name is delimited by the address length.
        let length = MemoryLayout<sa_family_t>.size + name.count + (isAbstract ? 0 : 1)
        return withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                body($0, socklen_t(length))
            }
        }
    }
}
