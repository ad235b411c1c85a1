internal import CAvahi

/// The DNS-SD type under which daemons find each other.
let serviceType = "_byline._tcp"

/// The calls that differ between libavahi-client and libavahi-core. Their callback types are the
/// same. Each `open` call returns nil on failure, with the reason in `lastError`. A context is
/// passed to the callbacks, and must outlive the object opened with it.
struct AvahiCalls {
    typealias Context = UnsafeMutableRawPointer

    let lastError: () -> String
    let openBrowser: (@escaping AvahiServiceBrowserCallback, Context) -> OpaquePointer?
    let closeBrowser: (OpaquePointer) -> Void
    let openResolver:
        (SightingKey, @escaping AvahiServiceResolverCallback, Context) -> OpaquePointer?
    let closeResolver: (OpaquePointer) -> Void
    /// The context is a `Publication`.
    let openGroup: (Context) -> OpaquePointer?
    let closeGroup: (OpaquePointer) -> Void
    /// Adds a service. If `host` is nil, the backend's own host name is used.
    let add:
        (
            _ group: OpaquePointer, _ interface: Int32, _ name: String, _ host: String?,
            _ port: UInt16, _ txt: UnsafeMutablePointer<AvahiStringList>?
        ) -> CInt
    let commit: (_ group: OpaquePointer) -> CInt
    let reset: (_ group: OpaquePointer) -> Void
}

private let anyInterface = AvahiIfIndex(AVAHI_IF_UNSPEC)
private let anyFamily = AvahiProtocol(AVAHI_PROTO_UNSPEC)
private let noFlags = AvahiLookupFlags(0)

extension AvahiCalls {
    /// Uses libavahi-client, over D-Bus.
    init(client: OpaquePointer) {
        lastError = { avahiText(avahi_client_errno(client)) }
        openBrowser = {
            avahi_service_browser_new(
                client, anyInterface, anyFamily, serviceType, nil, noFlags, $0, $1)
        }
        closeBrowser = { avahi_service_browser_free($0) }
        openResolver = { key, callback, context in
            avahi_service_resolver_new(
                client, key.interface, key.family, key.name, serviceType, "local", key.family,
                noFlags, callback, context)
        }
        closeResolver = { avahi_service_resolver_free($0) }
        openGroup = {
            avahi_entry_group_new(client, { Publication.changed($2, to: $1) }, $0)
        }
        closeGroup = { EntryGroupFree.free(clientGroup: $0) }
        add = { group, interface, name, host, port, txt in
            avahi_entry_group_add_service_strlst(
                group, interface, anyFamily, AvahiPublishFlags(0), name, serviceType, nil, host,
                port, txt)
        }
        commit = { avahi_entry_group_commit($0) }
        reset = { avahi_entry_group_reset($0) }
    }

    /// Uses libavahi-core, in this process.
    init(server: OpaquePointer) {
        lastError = { avahiText(avahi_server_errno(server)) }
        openBrowser = {
            avahi_s_service_browser_new(
                server, anyInterface, anyFamily, serviceType, nil, noFlags, $0, $1)
        }
        closeBrowser = { avahi_s_service_browser_free($0) }
        openResolver = { key, callback, context in
            avahi_s_service_resolver_new(
                server, key.interface, key.family, key.name, serviceType, "local", key.family,
                noFlags, callback, context)
        }
        closeResolver = { avahi_s_service_resolver_free($0) }
        openGroup = {
            avahi_s_entry_group_new(server, { Publication.changed($3, to: $2) }, $0)
        }
        closeGroup = { avahi_s_entry_group_free($0) }
        add = { group, interface, name, host, port, txt in
            avahi_server_add_service_strlst(
                server, group, interface, anyFamily, AvahiPublishFlags(0), name, serviceType, nil,
                host, port, txt)
        }
        commit = { avahi_s_entry_group_commit($0) }
        reset = { avahi_s_entry_group_reset($0) }
    }
}

func avahiText(_ code: CInt) -> String {
    avahi_strerror(code).map { String(cString: $0) } ?? "error \(code)"
}
