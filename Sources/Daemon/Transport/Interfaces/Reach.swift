internal import FoundationEssentials
internal import Glibc
internal import SystemAccess
internal import SystemPackage

/// An interface's connectivity, ordered from most to least likely to reach peers. A machine with
/// many containers has hundreds of interfaces, and only one of them leads to the newsroom.
enum Reach: Int, Comparable {
    /// The interface has a routable address, and is a hardware device or has a default gateway.
    case uplink
    /// The interface has a routable address.
    case routable
    /// The interface has only link-local addresses, or none.
    case linkLocal
    /// The interface connects to a single machine, like a tunnel.
    case pointToPoint
    case noCarrier
    /// The interface is a port of a bridge, so traffic uses the bridge's own interface.
    case bridged

    static func < (left: Reach, right: Reach) -> Bool { left.rawValue < right.rawValue }
}

extension Reach {
    /// Classifies an interface by its flags. The caller may upgrade ``linkLocal`` based on its
    /// addresses.
    init(name: String, flags: Int) {
        if FilePath("/sys/class/net/\(name)/brport").exists {
            self = .bridged
        } else if flags & IFF_RUNNING == 0 {
            self = .noCarrier
        } else {
            self = flags & IFF_POINTOPOINT == 0 ? .linkLocal : .pointToPoint
        }
    }

    /// Returns the default gateway of each interface that has one (proc(5), `/proc/net/route`).
    static func gateways() -> [String: String] {
        let table = FilePath("/proc/thread-self/net/route").text(limit: .max)
        let routes = (table ?? "").split(separator: "\n").map { $0.split(separator: "\t") }
        let defaults = routes.filter { $0.count > 2 && $0[1] == "00000000" }
        return Dictionary(defaults.map { (String($0[0]), String($0[2])) }) { $1 }
    }

    /// Returns whether the interface is a hardware device and not a virtual one, such as a
    /// container's.
    static func isHardware(_ name: String) -> Bool {
        FilePath("/sys/class/net/\(name)/device").exists
    }

    /// Returns whether the interface is a bridge none of whose ports leads to a hardware device,
    /// directly or through a VLAN or a bond.
    static func isBridgeWithoutHardware(_ name: String, in interfaces: FilePath = "/sys/class/net")
        -> Bool
    {
        func leadsToHardware(_ directory: FilePath) -> Bool {
            directory.names.contains {
                $0 == "device" || $0.hasPrefix("lower_") && leadsToHardware(directory.appending($0))
            }
        }
        let directory = interfaces.appending(name)
        return directory.appending("bridge").exists && !leadsToHardware(directory)
    }
}
