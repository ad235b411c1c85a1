internal import Glibc
internal import NIOCore
package import NewsroomValues

extension HostPlace {
    /// Returns where the kernel's routes lead an IP address; nil if they lead nowhere, or for a
    /// host name. It sends no packets, and never waits.
    package init?(ofAddress host: String) {
        guard let (address, zone) = NetworkMap.parse(host),
            let entry = KernelRoute.entry(for: address, on: zone)
        else { return nil }
        guard let route = KernelRoute.hops(of: entry).first else {
            guard KernelRoute.isLocal(entry) else { return nil }
            self = .own
            return
        }
        let isDirect = route.gateway == nil && !Self.isTunnel(route.interface)
        self = isDirect ? .onLink : .remote
    }

    /// The same for a host name. It blocks while the name is resolved. A name server may be behind
    /// the tunnel that has failed, so an unknown name is remote, even if it ends in `.local`.
    package init?(ofName name: String) {
        guard let address = try? SocketAddress.makeAddressResolvingHost(name, port: 0).ipAddress
        else {
            self = .remote
            return
        }
        self.init(ofAddress: address)
    }

    package static func isName(_ host: String) -> Bool { NetworkMap.parse(host) == nil }

    private static func isTunnel(_ index: UInt32) -> Bool {
        let interfaces = (try? NetworkInterface.scan()) ?? []
        return interfaces.contains { $0.index == index && NetworkMap.isTunnel($0) }
    }
}
