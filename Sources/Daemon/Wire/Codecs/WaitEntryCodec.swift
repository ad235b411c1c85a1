internal import FoundationEssentials
public import NewsroomValues
public import Replication

/// Encodes and decodes wait requests, for storage and inside entries.
public enum WaitEntryCodec {
    /// Encodes a wait request. The encoding does not include the waiting member.
    public static func encode(_ waitRequest: WaitEntry) -> [UInt8] {
        field(waitRequest).wireBytes
    }

    /// Decodes a wait request made by `member`.
    ///
    /// - Throws: `malformed`, `badText`.
    public static func decode(_ bytes: [UInt8], member: MemberID) throws(WireError) -> WaitEntry {
        try value(of: Byline_V1_Wish(wireBytes: bytes), member: member)
    }

    static func field(_ waitRequest: WaitEntry) -> Byline_V1_Wish {
        .filled {
            $0.article = waitRequest.article.description
            $0.lamport = waitRequest.lamport.value
            $0.set(waitRequest.metadata)
            $0.asked = waitRequest.ask?.lamport.value ?? 0
            $0.message = waitRequest.ask?.message?.description ?? ""
            $0.within = UInt32(clamping: waitRequest.ask?.within.milliseconds ?? 0)
        }
    }

    static func value(
        of field: Byline_V1_Wish, member: MemberID
    ) throws(WireError) -> WaitEntry {
        // An offer refers to the request by this stamp, and uses 0 for "none".
        guard field.lamport > 0 else { throw .malformed }
        return WaitEntry(
            article: try ArticleID(field: field.article),
            lamport: try LamportStamp(field: field.lamport), member: member,
            metadata: try field.metadata(),
            ask: try ask(of: field))
    }

    /// Decodes the ask. It is part of its wait request, so its stamp cannot be lower than the
    /// request's.
    private static func ask(of field: Byline_V1_Wish) throws(WireError) -> Ask? {
        guard field.asked > 0 else { return nil }
        let within = Span.milliseconds(Int64(field.within))
        guard field.asked >= field.lamport, within > .zero,
            within <= NewsroomLimits.maximumAskTimeout
        else { throw .malformed }
        return Ask(
            lamport: try LamportStamp(field: field.asked),
            message: try .optional(field: field.message, limit: NewsroomLimits.messageBytes),
            within: within)
    }
}
