internal import FoundationEssentials
internal import NewsroomValues
internal import Replication

enum BeaconCodec {
    /// Decodes a beacon without verifying its signature.
    static func value(of parsed: ParsedStatement) throws(WireError) -> Beacon {
        guard case .beacon(let field) = parsed.kind, field.hasInstance, field.counter > 0 else {
            throw .malformed
        }
        try parsed.requirePlainSize()
        guard field.echoes.count <= NewsroomLimits.echoes else { throw .tooMany }
        return Beacon(
            member: parsed.member, instance: try Instance(field: field.instance),
            counter: field.counter, lamport: try LamportStamp(field: field.lamport),
            version: Version(field.version), digestHint: field.digestHint,
            port: try UInt16(portField: field.port), isGoodbye: field.goodbye,
            echoes: field.echoes.map { BeaconMark($0) },
            duplicate: field.hasTwin ? try DuplicateIdentityReport(field: field.twin) : nil,
            wall: WallTime(millisecondsSinceEpoch: field.wall),
            activity: field.hasActivity ? try Activity(field: field.activity) : nil,
            paths: field.hasPaths ? PathReport(field: field.paths) : nil,
            statement: parsed.statement)
    }
}

extension PathReport {
    var field: Byline_V1_Paths {
        .filled {
            $0.multicasts = multicasts
            $0.roster = roster
            $0.codes = Data(codes)
        }
    }

    fileprivate init(field: Byline_V1_Paths) {
        self.init(multicasts: field.multicasts, roster: field.roster, codes: Array(field.codes))
    }
}
