internal import BylineClient
internal import NIOCore
internal import Synchronization

/// An event on its way to its readers, or the end of what a stream begins with.
final class ToldEvent: Sendable {
    /// What is told; nil at the end of the beginning, which tells only where to go on.
    let event: Event?
    /// After which id another stream goes on. Until the whole beginning is told there is none:
    /// whoever missed some of it begins anew.
    let id: String?
    private let written = Mutex<ByteBuffer?>(nil)

    init(_ event: Event? = nil, id: String? = nil) {
        self.event = event
        self.id = id
    }

    /// The lines that all its readers get, written when the first one does.
    var lines: ByteBuffer {
        written.withLock { written in
            let lines = written ?? ByteBuffer(event: event?.name.rawValue, data: event, id: id)
            written = lines
            return lines
        }
    }
}

extension ByteBuffer {
    /// One server-sent event (HTML Living Standard, section 9.2).
    init(event name: String?, data: (some Encodable)?, id: String? = nil) {
        self.init()
        // What the daemon tells always encodes.
        let json = data.flatMap { try? JSONWriter.bytes(of: $0) }
        reserveCapacity((json?.count ?? 0) + 64)
        if let id { writeString("id: " + id + "\n") }
        if let name, let json {
            writeString("event: " + name + "\ndata: ")
            writeBytes(json)
            writeStaticString("\n")
        }
        writeStaticString("\n")
    }
}
