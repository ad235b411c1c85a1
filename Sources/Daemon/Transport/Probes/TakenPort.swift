internal import FoundationEssentials

/// A UDP port that another program has for itself, so that Byline cannot share it.
public struct TakenPort: Hashable, Sendable {
    /// The port.
    public let number: UInt16
    /// The program's name and process; nil if it belongs to another user, who hides it.
    public let program: String?

    /// The fact as a clause, such as "nc (process 41) has UDP port 7947".
    public var clause: String { "\(program ?? "another program") has UDP port \(number)" }
}

extension GroupProbe {
    /// The group's port, if it cannot be shared.
    public var takenPort: TakenPort? {
        isPortTaken ? TakenPort(number: port, program: Self.program(on: port)) : nil
    }

    /// Finds a socket on the port in proc(5), and then a process that has it open.
    private static func program(on port: UInt16) -> String? {
        func text(_ path: String) -> String {
            (try? String(contentsOfFile: path, encoding: .utf8)) ?? ""
        }
        func names(in path: String) -> [String] {
            (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        }
        let rows = (text("/proc/self/net/udp") + text("/proc/self/net/udp6")).split(separator: "\n")
        let sockets = rows.map { $0.split(separator: " ") }.filter { fields in
            fields.count > 9
                && fields[1].split(separator: ":").last.map { UInt16($0, radix: 16) } == port
        }.map { "socket:[\($0[9])]" }
        for process in names(in: "/proc") where Int(process) != nil {
            let descriptors = "/proc/\(process)/fd/"
            let hasSocket = names(in: descriptors).contains {
                let target = try? FileManager.default.destinationOfSymbolicLink(
                    atPath: descriptors + $0)
                return target.map(sockets.contains) ?? false
            }
            let name = hasSocket ? text("/proc/\(process)/comm").dropLast() : ""
            // Byline may have the same port in the other address family.
            if !name.isEmpty, name != "bylined" { return "\(name) (process \(process))" }
        }
        return nil
    }
}
