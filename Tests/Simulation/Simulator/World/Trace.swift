internal import Newsroom

/// The trace of a run: a hash of all nodes' output and, optionally, human-readable lines.
struct Trace {
    private var mixer = Mixer()
    /// Receives each line as it is produced. Nil disables the lines.
    var sink: ((String) -> Void)?

    /// The trace hash, which is the same for a given seed in every process.
    var hash: UInt64 { mixer.value }

    mutating func mix(_ at: Instant, _ host: Int, _ bytes: [UInt8]) {
        mixer.mix(at.microseconds)
        mixer.mix(host)
        mixer.mix(bytes)
    }

    /// Hashes the answers, events, records and journal tasks. Packets count when they are sent.
    mutating func mix(_ effects: [Effect]) {
        for effect in effects {
            switch effect {
            case .answer, .notify, .write, .journal: mixer.mix(contentsOf: effect)
            default: continue
            }
        }
    }

    /// Shows a line without changing the hash.
    func show(_ at: Instant, host: Int? = nil, _ line: @autoclosure () -> String) {
        guard let sink else { return }
        let seconds = at.microseconds / 1_000_000
        let rest = String(at.microseconds % 1_000_000 + 1_000_000).dropFirst()
        let name = host.map { " node \($0)" } ?? ""
        sink("\(seconds).\(rest)\(name): \(line())")
    }

    /// Records an event. `line` is evaluated only if there is a sink, and is not hashed.
    mutating func record(_ at: Instant, _ host: Int?, _ line: @autoclosure () -> String) {
        mixer.mix(at.microseconds)
        mixer.mix(host ?? -1)
        show(at, host: host, line())
    }
}
