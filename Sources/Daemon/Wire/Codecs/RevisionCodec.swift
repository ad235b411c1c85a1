internal import FoundationEssentials
public import NewsroomValues
internal import Replication

public enum RevisionCodec {
    public static func encode(_ revision: Revision) -> [UInt8] { revision.field.wireBytes }

    /// Decodes a revision.
    ///
    /// - Throws: `malformed`, `badText`.
    public static func decode(_ bytes: [UInt8]) throws(WireError) -> Revision {
        try Revision(field: Byline_V1_Revision(wireBytes: bytes))
    }
}

extension Revision {
    var field: Byline_V1_Revision {
        .filled {
            $0.name = name.description
            $0.member = member.key.field
            $0.at = at.millisecondsSinceEpoch
            $0.term = position?.term.number ?? 0
            $0.lamport = position?.lamport.value ?? 0
            $0.base = base?.name.description ?? ""
            $0.baseLamport = base?.lamport?.value ?? 0
            $0.run = run?.id ?? 0
            $0.origin = run?.origin?.name.description ?? ""
            $0.originLamport = run?.origin?.lamport?.value ?? 0
            $0.originRun = run?.originRun ?? 0
        }
    }

    /// Earlier versions relay the position, base and run unchecked, so an invalid value must not
    /// invalidate the message.
    init(field: Byline_V1_Revision) throws(WireError) {
        let limit = NewsroomLimits.revisionBytes
        let position = Position(
            term: Term(clamping: field.term), lamport: LamportStamp(clamping: field.lamport))
        // A longer origin could not be carried forward in the largest claim.
        let origin = field.origin.utf8.count <= limit / 2 ? field.origin : ""
        let run = Run(
            id: field.run, origin: Base(field: origin, lamport: field.originLamport),
            originRun: field.originRun == 0 ? nil : field.originRun)
        self.init(
            name: try Text(field: field.name, limit: limit),
            member: try MemberID(field: field.member),
            at: WallTime(millisecondsSinceEpoch: field.at),
            position: field.term == 0 ? nil : position,
            base: Base(field: field.base, lamport: field.baseLamport),
            run: field.run == 0 ? nil : run)
    }
}

extension Revision.Base {
    fileprivate init?(field: String, lamport: UInt64) {
        guard let name = try? Text(field: field, limit: NewsroomLimits.revisionBytes) else {
            return nil
        }
        self.init(name: name, lamport: lamport == 0 ? nil : LamportStamp(clamping: lamport))
    }
}
