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
        let interface = try? NetworkInterface.scan().first { $0.index == route.interface }
        if route.gateway != nil || interface.map(NetworkMap.isTunnel) == true {
            self = .remote
        } else {
            self = interface.map(Self.isInternalBridge) == true ? .own : .onLink
        }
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

    /// Returns whether an interface is a bridge to this machine's containers or virtual machines.
    /// They stay reachable when its cable is unplugged, so they say nothing about the office.
    private static func isInternalBridge(_ interface: NetworkInterface) -> Bool {
        Reach.isBridgeWithoutHardware(interface.name)
            && !KernelRoute.all().contains {
                $0.interface == interface.index && $0.prefixLength == 0
            }
    }
}
