internal import FoundationEssentials
internal import NewsroomValues
internal import Replication
internal import SwiftProtobuf

// Conversions between basic values and protobuf fields. Each `init(field:)` throws on invalid
// input.

extension SwiftProtobuf.Message {
    /// The serialized message. Fields are in ascending order of number, so equal values give equal
    /// bytes.
    var wireBytes: [UInt8] {
        // Fails only above 2 GiB, which the size limits rule out. Receivers reject an empty
        // message.
        (try? serializedBytes() as [UInt8]) ?? []
    }

    /// Whether the message has fields that a later version added.
    var hasUnknownFields: Bool { !unknownFields.data.isEmpty }

    /// Whether none of the fields that this version knows is set.
    var isBlank: Bool {
        var known = self
        known.unknownFields = UnknownStorage()
        return known.isEqualTo(message: Self())
    }

    static func filled(by fill: (inout Self) -> Void) -> Self {
        var message = Self()
        fill(&message)
        return message
    }

    init(wireBytes: some SwiftProtobufContiguousBytes) throws(WireError) {
        do {
            try self.init(serializedBytes: wireBytes)
        } catch {
            throw .malformed
        }
    }
}

extension Bytes32 {
    var field: Data { Data(bytes) }

    init(field: Data) throws(WireError) {
        guard let value = Bytes32(field) else { throw .malformed }
        self = value
    }

    /// Decodes an Ed25519 public key, and rejects it unless `CanonicalKey` accepts it.
    init(keyField field: Data) throws(WireError) {
        let key = try Bytes32(field: field)
        guard CanonicalKey.accepts(key) else { throw .badKey }
        self = key
    }
}

extension NewsroomID {
    var field: Data { Data(bytes) }
}

extension MemberID {
    var field: Data { key.field }

    init(field: Data) throws(WireError) {
        self.init(try Bytes32(field: field))
    }
}

extension LamportStamp {
    /// Decodes a stamp. No clock ever exceeds `LamportStamp.max`.
    init(field: UInt64) throws(WireError) {
        guard field <= LamportStamp.max.value else { throw .malformed }
        self.init(clamping: field)
    }
}

extension Term {
    /// Decodes a term. Terms start at 1 and have the same maximum as stamps.
    init(field: UInt64) throws(WireError) {
        guard field >= 1, field <= LamportStamp.max.value else { throw .malformed }
        self.init(clamping: field)
    }
}

extension Instance {
    var field: Byline_V1_Instance {
        .filled {
            $0.start = start.value
            $0.nonce = nonce
        }
    }

    init(field: Byline_V1_Instance) throws(WireError) {
        self.init(start: try LamportStamp(field: field.start), nonce: field.nonce)
    }
}

extension StampID {
    var field: Byline_V1_ClaimId {
        .filled {
            $0.lamport = lamport.value
            $0.member = member.field
        }
    }

    init(field: Byline_V1_ClaimId) throws(WireError) {
        self.init(
            lamport: try LamportStamp(field: field.lamport),
            member: try MemberID(field: field.member))
    }
}

extension [StampID] {
    private static var stampBytes: Int { MemoryLayout<UInt64>.size }

    /// Each id as its stamp in big-endian bytes, and then its member.
    var packedField: Data {
        Data(
            flatMap { id in
                Swift.withUnsafeBytes(of: id.lamport.value.bigEndian) { [UInt8]($0) }
                    + id.member.key.bytes
            })
    }

    init(packed field: Data, atMost limit: Int) throws(WireError) {
        let size = Self.stampBytes + Bytes32.count
        guard field.count.isMultiple(of: size), field.count <= limit * size else {
            throw .malformed
        }
        self = []
        for start in stride(from: 0, to: field.count, by: size) {
            let id = field.dropFirst(start).prefix(size)
            let stamp = id.prefix(Self.stampBytes).reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
            append(
                StampID(
                    lamport: try LamportStamp(field: stamp),
                    member: try MemberID(field: Data(id.suffix(Bytes32.count)))))
        }
    }
}

extension Text {
    init(field: String, limit: Int) throws(WireError) {
        do throws(TextError) {
            try self.init(field, limit: limit)
        } catch {
            throw .badText
        }
    }

    /// Decodes an optional text. An empty string means nil, because proto3 does not distinguish the
    /// two.
    static func optional(field: String, limit: Int) throws(WireError) -> Text? {
        field.isEmpty ? nil : try Text(field: field, limit: limit)
    }
}

extension ArticleID {
    init(field: String) throws(WireError) {
        do throws(TextError) {
            try self.init(field)
        } catch {
            throw .badText
        }
    }
}

extension Names {
    var field: Byline_V1_Names {
        .filled {
            $0.editor = editor.description
            $0.device = device.description
            $0.agent = isAgent
        }
    }

    init(field: Byline_V1_Names) throws(WireError) {
        self.init(
            editor: try Text(field: field.editor, limit: VocabularyLimits.nameBytes),
            device: try Text(field: field.device, limit: VocabularyLimits.nameBytes),
            isAgent: field.agent)
    }
}

extension DuplicateIdentityReport {
    var field: Byline_V1_Twin {
        .filled {
            $0.run = run.field
            $0.rank = rank.field
            $0.alive = isAlive
            $0.host = host?.description ?? ""
        }
    }

    init(field: Byline_V1_Twin) throws(WireError) {
        self.init(
            run: try Instance(field: field.run), rank: try Instance(field: field.rank),
            isAlive: field.alive,
            host: try Text.optional(field: field.host, limit: NewsroomLimits.hostBytes))
    }
}

extension Activity {
    var field: Byline_V1_Activity {
        .filled {
            $0.idle = isIdle
            $0.ago = UInt32(clamping: ago.milliseconds / 1_000)
            $0.viewing = viewing.map(\.description)
        }
    }

    /// - Throws: `tooMany` if the viewed articles exceed a beacon's limits, or `badText`.
    init(field: Byline_V1_Activity) throws(WireError) {
        let bytes = field.viewing.reduce(0) { $0 + $1.utf8.count }
        guard field.viewing.count <= NewsroomLimits.viewed, bytes <= NewsroomLimits.viewedBytes
        else { throw .tooMany }
        self.init(
            isIdle: field.idle, ago: .seconds(Int64(field.ago)),
            viewing: try field.viewing.map(ArticleID.init(field:)))
    }
}

extension UInt16 {
    init(portField field: UInt32) throws(WireError) {
        guard let port = UInt16(exactly: field) else { throw .malformed }
        self = port
    }
}

extension SignedStatement {
    var field: Byline_V1_Signed {
        .filled {
            $0.content = Data(content)
            $0.signature = Data(signature)
        }
    }

    init(field: Byline_V1_Signed) {
        self.init(content: Array(field.content), signature: Array(field.signature))
    }
}
