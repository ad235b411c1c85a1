internal import Glibc
internal import Synchronization

/// Works around a symbol conflict. libavahi-client exports `avahi_entry_group_free` with one
/// parameter, and libavahi-core exports an internal function of that name with two. In a process
/// that links both, the dynamic linker binds both libraries to the same function, so one library's
/// objects are freed by the wrong code. This module therefore defines the symbol itself. The linker
/// searches the executable first, and each call is forwarded to the right library.
enum EntryGroupFree {
    private typealias ClientFunction = @convention(c) (OpaquePointer?) -> CInt
    private typealias CoreFunction = @convention(c) (OpaquePointer?, OpaquePointer?) -> Void

    /// The addresses of the embedded responders. libavahi-core passes one as the first argument,
    /// and libavahi-client never does.
    private static let servers = Mutex<Set<UInt>>([])

    private static let client = unsafeBitCast(
        symbol(in: "libavahi-client.so.3"), to: ClientFunction.self)
    private static let core = unsafeBitCast(
        symbol(in: "libavahi-core.so.7"), to: CoreFunction.self)

    /// Registers a responder. Call it after creating the responder.
    static func register(server: OpaquePointer) {
        let address = UInt(bitPattern: server)
        servers.withLock { _ = $0.insert(address) }
    }

    /// Unregisters a responder. Call it only after freeing the responder, which frees its groups.
    static func unregister(server: OpaquePointer) {
        let address = UInt(bitPattern: server)
        servers.withLock { _ = $0.remove(address) }
    }

    static func free(clientGroup: OpaquePointer) {
        _ = client(clientGroup)
    }

    fileprivate static func dispatch(_ first: OpaquePointer?, _ second: OpaquePointer?) -> CInt {
        let address = UInt(bitPattern: first)
        if servers.withLock({ $0.contains(address) }) {
            core(first, second)
            return 0
        }
        return client(first)
    }

    private static func symbol(in library: String) -> UnsafeMutableRawPointer {
        guard let handle = dlopen(library, RTLD_NOW | RTLD_NOLOAD),
            let symbol = dlsym(handle, "avahi_entry_group_free")
        else {
            preconditionFailure(
                "\(library) lacks avahi_entry_group_free; install the Avahi version of this build")
        }
        return symbol
    }
}

/// The function that both libraries call. Do not call it from Swift. It is public so that the
/// libraries can see the symbol.
@_cdecl("avahi_entry_group_free")
public func avahiEntryGroupFree(_ first: OpaquePointer?, _ second: OpaquePointer?) -> CInt {
    EntryGroupFree.dispatch(first, second)
}
