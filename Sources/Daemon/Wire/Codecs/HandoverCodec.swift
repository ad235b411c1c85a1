package import NewsroomValues
internal import Replication

// Earlier versions relay these fields unchecked, so an invalid value is dropped and the rest of the
// entry is accepted.

extension Changes {
    var field: Byline_V1_Changes {
        .filled {
            $0.state = state.rawValue
            $0.since = since.millisecondsSinceEpoch
            $0.revision = revision?.description ?? ""
            $0.byScript = isByScript
            $0.bySession = isBySession
        }
    }

    /// Returns nil for a state that this version does not know.
    init?(field: Byline_V1_Changes) {
        guard let state = State(rawValue: field.state) else { return nil }
        self.init(
            state, since: WallTime(millisecondsSinceEpoch: field.since),
            revision: try? Text(field: field.revision, limit: NewsroomLimits.revisionBytes))
        isByScript = field.byScript
        isBySession = field.bySession
    }
}

extension Handover {
    var field: Byline_V1_Handover {
        .filled {
            $0.from = from.field
            if let changes { $0.changes = changes.field }
            $0.note = note?.description ?? ""
        }
    }

    /// The form in which a hand-over is stored by itself.
    package var storedBytes: [UInt8] { field.wireBytes }

    package init?(storedBytes: [UInt8]) {
        guard let field = try? Byline_V1_Handover(wireBytes: storedBytes) else { return nil }
        self.init(field: field)
    }

    init?(field: Byline_V1_Handover) {
        guard let from = try? StampID(field: field.from) else { return nil }
        self.init(
            from: from, changes: Changes(field: field.changes),
            note: try? Text(field: field.note, limit: NewsroomLimits.noteBytes))
    }
}

extension MemberStatus {
    var field: Byline_V1_Status {
        .filled {
            $0.awayNote = away?.note?.description ?? ""
            $0.awaySince = away?.since.millisecondsSinceEpoch ?? 0
            $0.folders = folders?.map(\.description) ?? []
            $0.yieldRequests = yieldRequests.map { request in
                .filled {
                    $0.claim = request.claim.field
                    $0.lamport = request.lamport.value
                }
            }
        }
    }

    /// - Parameter written: The entry's stamp. Yield requests with a higher stamp are dropped.
    init(field: Byline_V1_Status, written: UInt64) {
        let note = try? Text(field: field.awayNote, limit: NewsroomLimits.noteBytes)
        let requests = field.yieldRequests.prefix(NewsroomLimits.yieldRequests)
        self.init(
            away: note == nil && field.awaySince == 0
                ? nil : Away(note: note, since: WallTime(millisecondsSinceEpoch: field.awaySince)),
            yieldRequests: requests.filter { $0.lamport <= written }.compactMap { request in
                (try? StampID(field: request.claim)).map {
                    YieldRequest(claim: $0, lamport: LamportStamp(clamping: request.lamport))
                }
            },
            folders: field.folders.prefix(NewsroomLimits.folders).compactMap {
                try? Text(field: $0, limit: NewsroomLimits.folderNameBytes)
            })
    }
}
