import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct Descriptors {
        @Test func `a daemon without file descriptors pauses, warns once and recovers`()
            async throws
        {
            try await Lab.withNewsroom(of: ["Ada"]) { lab in
                let pid = try #require(lab[1].pid)
                // It prints the daemon's processor time, in ticks, over two seconds of shortage.
                let script = """
                    import os, resource, select, socket
                    def ticks():
                        return sum(map(int, open("/proc/\(pid)/stat").read().split()[13:15]))
                    limit = len(os.listdir("/proc/\(pid)/fd")) + 8
                    resource.prlimit(\(pid), resource.RLIMIT_NOFILE, (limit, limit))
                    local = [socket.socket(socket.AF_UNIX) for _ in range(40)]
                    for connection in local:
                        connection.connect(os.environ["BYLINE_HOME"] + "/byline.sock")
                    links = [socket.create_connection(("127.0.0.1", 7947)) for _ in range(3)]
                    before = ticks()
                    select.select([], [], [], 2)
                    print(ticks() - before)
                    """
                let outcome = try lab[1].run("/usr/bin/python3", "-c", script)
                #expect(Int(outcome.lastWord).map { $0 < 40 } == true, "\(outcome)")
                try await eventually("the daemon answers") { try lab[1].byline("who").status == 0 }
                let log = try String(contentsOf: lab[1].log, encoding: .utf8)
                #expect(log.ranges(of: "cannot accept connections").count == 1)
            }
        }
    }
}
