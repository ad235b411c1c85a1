internal import NewsroomValues
internal import Replication

// The facts that change the set of voters. Every list is sorted, so it has only one encoding.

extension Configuration {
    var field: Byline_V1_Configuration {
        .filled {
            if let previous { $0.previous = previous.digest.field }
            $0.voters = voters.map(\.field)
            $0.open = open.map(\.field)
            $0.floor = floor.value
        }
    }

    /// Decodes a configuration that has a predecessor. The genesis defines the first configuration.
    init(field: Byline_V1_Configuration) throws(WireError) {
        guard field.voters.count <= NewsroomLimits.members else { throw .tooMany }
        let voters = try field.voters.map(MemberID.init(field:))
        guard !voters.isEmpty, isStrictlyAscending(voters) else { throw .malformed }
        self.init(
            previous: FactID(try Bytes32(field: field.previous)), voters: voters,
            open: try openClaims(field.open), floor: try LamportStamp(field: field.floor))
    }
}

extension Seal {
    var field: Byline_V1_Seal {
        .filled {
            $0.configuration = configuration.digest.field
            $0.ballot = ballot.field
            $0.open = open.map(\.field)
            if let accepted { $0.accepted = accepted.field }
        }
    }

    init(field: Byline_V1_Seal) throws(WireError) {
        guard field.hasBallot else { throw .malformed }
        self.init(
            configuration: FactID(try Bytes32(field: field.configuration)),
            ballot: try StampID(field: field.ballot), open: try openClaims(field.open),
            accepted: field.hasAccepted ? try Acceptance(field: field.accepted) : nil)
    }
}

extension Acceptance {
    var field: Byline_V1_Acceptance {
        .filled {
            $0.configuration = configuration.digest.field
            $0.ballot = ballot.field
            $0.next = next.digest.field
        }
    }

    init(field: Byline_V1_Acceptance) throws(WireError) {
        guard field.hasBallot else { throw .malformed }
        self.init(
            configuration: FactID(try Bytes32(field: field.configuration)),
            ballot: try StampID(field: field.ballot),
            next: FactID(try Bytes32(field: field.next)))
    }
}

extension OpenClaim {
    fileprivate var field: Byline_V1_OpenClaim {
        .filled {
            $0.article = article.description
            $0.claim = claim.field
        }
    }
}

private func openClaims(_ fields: [Byline_V1_OpenClaim]) throws(WireError) -> [OpenClaim] {
    let open = try fields.map { (field) throws(WireError) in
        guard field.hasClaim else { throw .malformed }
        return OpenClaim(
            article: try ArticleID(field: field.article), claim: try StampID(field: field.claim))
    }
    guard isStrictlyAscending(open) else { throw .malformed }
    return open
}

private func isStrictlyAscending<Value: Comparable>(_ values: [Value]) -> Bool {
    zip(values, values.dropFirst()).allSatisfy { $0 < $1 }
}
