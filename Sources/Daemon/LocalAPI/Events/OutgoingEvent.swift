internal import BylineClient
internal import NIOCore
internal import Synchronization

/// An event to send to readers, or the marker that ends a stream's initial events.
final class OutgoingEvent: Sendable {
    /// The event; nil for the marker, which carries only an id.
    let event: Event?
    /// The id after which a new stream can resume. Initial events have none, so a reader that
    /// missed some of them starts again.
    let id: String?
    private let written = Mutex<ByteBuffer?>(nil)

    init(_ event: Event? = nil, id: String? = nil) {
        self.event = event
        self.id = id
    }

    /// The serialized event. It is encoded on first use and shared by all readers.
    var lines: ByteBuffer {
        written.withLock { written in
            let lines = written ?? ByteBuffer(event: event?.name.rawValue, data: event, id: id)
            written = lines
            return lines
        }
    }
}

extension ByteBuffer {
    /// Serializes one server-sent event (HTML Living Standard, section 9.2).
    init(event name: String?, data: (some Encodable)?, id: String? = nil) {
        self.init()
        // The daemon's events and responses always encode successfully.
        let json = data.flatMap { try? APICoding.encode($0) }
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
