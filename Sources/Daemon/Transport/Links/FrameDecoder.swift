internal import NIOCore
internal import NewsroomValues

/// Splits a link's byte stream into frames: a 4-byte big-endian length followed by the payload.
///
/// Throws `OversizedFrame` as soon as it reads a length above the limit. A zero-length frame
/// produces an empty buffer.
struct FrameDecoder: ByteToMessageDecoder {
    typealias InboundOut = ByteBuffer

    /// A peer announced a frame that exceeds the size limit.
    struct OversizedFrame: Error, CustomStringConvertible {
        let length: UInt32

        var description: String {
            "a frame of \(length) bytes was announced; the limit is \(NewsroomLimits.frameBytes)"
        }
    }

    static let headerBytes = MemoryLayout<UInt32>.size

    /// Returns the payload with its length prefix. The payload must not exceed the size limit.
    static func frame(_ payload: [UInt8], allocator: ByteBufferAllocator) -> ByteBuffer {
        var buffer = allocator.buffer(capacity: headerBytes + payload.count)
        buffer.writeInteger(UInt32(payload.count))
        buffer.writeBytes(payload)
        return buffer
    }

    mutating func decode(
        context: ChannelHandlerContext, buffer: inout ByteBuffer
    ) throws -> DecodingState {
        guard let length = buffer.getInteger(at: buffer.readerIndex, as: UInt32.self) else {
            return .needMoreData
        }
        guard length <= NewsroomLimits.frameBytes else { throw OversizedFrame(length: length) }
        guard let payload = buffer.readLengthPrefixedSlice(as: UInt32.self) else {
            return .needMoreData
        }
        context.fireChannelRead(wrapInboundOut(payload))
        return .continue
    }

    mutating func decodeLast(
        context: ChannelHandlerContext, buffer: inout ByteBuffer, seenEOF: Bool
    ) throws -> DecodingState {
        // A frame truncated by the end of the link is not a separate error. The link's end is
        // reported.
        try decode(context: context, buffer: &buffer)
    }
}
