internal import FoundationEssentials
public import NewsroomValues
internal import Replication

/// Converts between facts and signed statements.
public enum FactCodec {
    /// Decodes and verifies a fact.
    ///
    /// - Parameter newsroom: The newsroom that the fact must belong to. If nil, only a genesis is
    ///   accepted.
    /// - Throws: `WireError` if the fact is invalid. An unknown kind of fact is not an error: its
    ///   body is `unknown`.
    public static func decode(
        _ statement: SignedStatement, newsroom: NewsroomID?
    ) throws(WireError) -> Fact {
        let parsed = try ParsedStatement(statement)
        let fact = try value(of: parsed, newsroom: newsroom)
        try parsed.verify()
        return fact
    }

    /// Decodes a fact. Verifies its countersignature, if any, but not its author's signature.
    static func value(
        of parsed: ParsedStatement, newsroom: NewsroomID?
    ) throws(WireError) -> Fact {
        guard case .fact(let field) = parsed.kind else { throw .malformed }
        switch field.body {
        case .removal, .newsroomKey: try parsed.requireSize(WireLimits.largeFactBytes)
        case .configuration, .seal: try parsed.requireSize(WireLimits.configurationBytes)
        case .genesis, .invite, .member, .admission, .withdrawal, .grant, .rename, .acceptance, nil:
            try parsed.requirePlainSize()
        }
        let body: FactBody
        let format1ID = field.isKindOfFormat1 ? newsroom.flatMap(parsed.format1ID) : nil
        if case .genesis(let genesis) = field.body {
            guard parsed.hasNoNewsroomID else { throw .malformed }
            let founded = NewsroomID(of: FactID(Bytes32(sha256: parsed.statement.content)))
            guard newsroom == nil || newsroom == founded else { throw .otherNewsroom }
            body = .genesis(try Genesis(field: genesis))
        } else {
            guard let newsroom else { throw .otherNewsroom }
            if format1ID == nil { try parsed.require(newsroom) }
            body = try self.body(of: field, by: parsed.member, in: newsroom, format1ID)
        }
        var fact = Fact(
            author: parsed.member, lamport: try LamportStamp(field: field.lamport), body: body,
            statement: parsed.statement)
        fact.format1Newsroom = format1ID
        return fact
    }

    /// Encodes a fact, except for the nonce of a genesis and the countersignature of a redemption.
    static func field(_ body: FactBody, lamport: LamportStamp) -> Byline_V1_Fact {
        .filled {
            $0.lamport = lamport.value
            switch body {
            case .genesis(let genesis): $0.genesis = genesis.field
            case .invite(let invite): $0.invite = invite.field
            case .member(let redemption): $0.member = redemption.field
            case .admission(let admission):
                $0.admission.redemption = admission.redemption.digest.field
            case .withdrawal(let invite): $0.withdrawal.invite = invite.digest.field
            case .grant(let grant): $0.grant.member = grant.member.field
            case .removal(let removal): $0.removal = removal.field
            case .rename(let names): $0.rename = names.field
            case .newsroomKey(let rotation): $0.newsroomKey = rotation.field
            case .configuration(let next): $0.configuration = next.field
            case .seal(let seal): $0.seal = seal.field
            case .acceptance(let acceptance): $0.acceptance = acceptance.field
            case .unknown: break
            }
        }
    }

    /// Returns the bytes that the invite key signs to bind a redemption to the joining member.
    static func redemptionContent(
        newsroom: [UInt8], invite: FactID, member: MemberID
    ) -> [UInt8] {
        Array("byline redemption".utf8) + newsroom + invite.digest.bytes
            + member.key.bytes
    }

    /// Returns the bytes that the invite key signs to bind an invite to the admin who creates it.
    static func inviterContent(_ author: MemberID, in newsroom: NewsroomID) -> [UInt8] {
        Array("byline inviter".utf8) + newsroom.bytes + author.key.bytes
    }

    private static func body(
        of field: Byline_V1_Fact, by author: MemberID, in newsroom: NewsroomID,
        _ format1ID: Bytes32?
    ) throws(WireError) -> FactBody {
        switch field.body {
        case .invite(let invite):
            // In format 1, the invite key did not countersign the invite.
            try Invite(
                field: invite,
                signing: format1ID == nil ? inviterContent(author, in: newsroom) : nil
            )
            .map { .invite($0) } ?? .unknown
        case .member(let redemption):
            .member(
                try Redemption(
                    field: redemption, by: author, in: format1ID?.bytes ?? newsroom.bytes))
        case .admission(let admission):
            .admission(Admission(of: FactID(try Bytes32(field: admission.redemption))))
        case .withdrawal(let withdrawal):
            .withdrawal(FactID(try Bytes32(field: withdrawal.invite)))
        case .grant(let grant): .grant(Grant(member: try MemberID(field: grant.member)))
        case .removal(let removal): .removal(try Removal(field: removal))
        case .rename(let names): .rename(try Names(field: names))
        case .newsroomKey(let rotation): .newsroomKey(try KeyRotation(field: rotation))
        case .configuration(let next): .configuration(try Configuration(field: next))
        case .seal(let seal): .seal(try Seal(field: seal))
        case .acceptance(let acceptance): .acceptance(try Acceptance(field: acceptance))
        case .genesis, nil: .unknown
        }
    }
}

extension Genesis {
    fileprivate var field: Byline_V1_Genesis {
        .filled {
            $0.name = name.description
            $0.policy =
                switch policy {
                case .advisory: .advisory
                case .quorum: .quorum
                }
            $0.recoveryKey = recoveryKey.field
            $0.founder = founder.field
            $0.sealingKey = sealingKey.field
        }
    }

    /// Decodes a genesis. Throws for an unknown policy, because this version could not follow it
    /// and so must not join the newsroom.
    fileprivate init(field: Byline_V1_Genesis) throws(WireError) {
        let policy: LockPolicy =
            switch field.policy {
            case .advisory: .advisory
            case .quorum: .quorum
            case .unspecified: throw .malformed
            case .UNRECOGNIZED: throw .unknownVersion
            }
        guard field.nonce.count == WireLimits.genesisNonceBytes else { throw .malformed }
        self.init(
            name: try Text(field: field.name, limit: VocabularyLimits.nameBytes), policy: policy,
            recoveryKey: try Bytes32(keyField: field.recoveryKey),
            founder: try Names(field: field.founder),
            sealingKey: try HPKESealing.key(field: field.sealingKey))
    }
}

extension Invite {
    fileprivate var field: Byline_V1_Invite {
        .filled {
            $0.inviteKey = inviteKey.field
            $0.role =
                switch role {
                case .editor: .editor
                case .admin: .admin
                }
            $0.expires = expires.millisecondsSinceEpoch
            $0.uses = UInt32(clamping: uses)
            $0.removals = removals.map(\.digest.field)
            $0.signature = Data(signature)
            if let succession { $0.succession = succession.field }
        }
    }

    /// Decodes an invite. Returns nil if its role is of a later version: the invite is then stored
    /// and relayed like any unknown fact.
    ///
    /// - Parameter inviter: The bytes that the invite key must have signed, or nil to skip that
    ///   check.
    fileprivate init?(field: Byline_V1_Invite, signing inviter: [UInt8]?) throws(WireError) {
        let role: Role
        switch field.role {
        case .editor: role = .editor
        case .admin: role = .admin
        case .unspecified: throw .malformed
        case .UNRECOGNIZED: return nil
        }
        guard (1...UInt32(NewsroomLimits.members)).contains(field.uses) else { throw .malformed }
        self.init(
            inviteKey: try Bytes32(keyField: field.inviteKey), role: role,
            expires: WallTime(millisecondsSinceEpoch: field.expires), uses: Int(field.uses),
            removals: try [FactID](
                rising: field.removals, atMost: NewsroomLimits.removalsInInvite),
            signature: Array(field.signature),
            succession: field.hasSuccession ? try Succession(field: field.succession) : nil)
        guard let inviter else { return }
        try Ed25519Verifier().verify(signature, over: inviter, by: MemberID(inviteKey))
    }
}

extension Succession {
    fileprivate var field: Byline_V1_Succession {
        .filled {
            $0.member = member.field
            $0.articles = articles.map(\.description)
            $0.devices = devices.map(\.field)
        }
    }

    fileprivate init(field: Byline_V1_Succession) throws(WireError) {
        guard field.devices.count <= NewsroomLimits.devices else { throw .tooMany }
        self.init(
            of: try MemberID(field: field.member),
            articles: try field.articles.map(ArticleID.init(field:)),
            devices: try field.devices.map(MemberID.init(field:)))
    }
}

extension Redemption {
    fileprivate var field: Byline_V1_Redemption {
        .filled {
            $0.invite = invite.digest.field
            $0.inviteKey = inviteKey.field
            $0.names = names.field
            $0.redeemed = redeemed.millisecondsSinceEpoch
            $0.sealingKey = sealingKey.field
            if let host { $0.host = host.key.field }
        }
    }

    fileprivate init(
        field: Byline_V1_Redemption, by joiner: MemberID, in newsroom: [UInt8]
    ) throws(WireError) {
        self.init(
            invite: FactID(try Bytes32(field: field.invite)),
            inviteKey: try Bytes32(keyField: field.inviteKey),
            names: try Names(field: field.names),
            redeemed: WallTime(millisecondsSinceEpoch: field.redeemed),
            sealingKey: try HPKESealing.key(field: field.sealingKey),
            // A stored fact may hold anything in this field, and must stay valid.
            host: (try? Bytes32(field: field.host)).map(MemberID.init))
        try Ed25519Verifier().verify(
            Array(field.inviteSignature),
            over: FactCodec.redemptionContent(newsroom: newsroom, invite: invite, member: joiner),
            by: MemberID(inviteKey))
    }
}

extension [FactID] {
    /// Decodes a list of fact ids, which must be strictly ascending so that it has only one
    /// encoding.
    fileprivate init(rising field: [Data], atMost limit: Int) throws(WireError) {
        guard field.count <= limit else { throw .tooMany }
        self = []
        for id in field {
            let fact = FactID(try Bytes32(field: id))
            if let last, last >= fact { throw .malformed }
            append(fact)
        }
    }
}

extension Removal {
    var field: Byline_V1_Removal {
        .filled {
            $0.member = member.field
            $0.remains = remains.map(\.digest.field)
            $0.reason = reason?.description ?? ""
            $0.ended = ended.packedField
        }
    }

    fileprivate init(field: Byline_V1_Removal) throws(WireError) {
        self.init(
            member: try MemberID(field: field.member),
            remains: try [FactID](rising: field.remains, atMost: NewsroomLimits.remainingFacts),
            reason: try .optional(field: field.reason, limit: NewsroomLimits.reasonBytes),
            // A stored removal may have a bad list, which must not void it.
            ended: (try? [StampID](packed: field.ended, atMost: NewsroomLimits.endedClaims)) ?? [])
    }
}

extension KeyRotation {
    var field: Byline_V1_KeyRotation {
        .filled {
            $0.generation = generation
            $0.commitment = commitment.field
            $0.removed = removed.field
            $0.boxes = boxes.map { box in
                .filled {
                    $0.member = box.member.field
                    $0.sealed = Data(box.sealed)
                }
            }
        }
    }

    /// Decodes a key rotation. Its generation is at least 2, because the founder creates generation
    /// 1.
    fileprivate init(field: Byline_V1_KeyRotation) throws(WireError) {
        guard field.boxes.count <= NewsroomLimits.members else { throw .tooMany }
        guard field.generation > 1 else { throw .malformed }
        var boxes: [KeyBox] = []
        for box in field.boxes {
            let member = try MemberID(field: box.member)
            if let last = boxes.last, last.member >= member { throw .malformed }
            guard box.sealed.count <= WireLimits.keyBoxBytes else { throw .tooLarge }
            boxes.append(KeyBox(member: member, sealed: Array(box.sealed)))
        }
        self.init(
            generation: field.generation, commitment: try Bytes32(field: field.commitment),
            removed: try Bytes32(field: field.removed), boxes: boxes)
    }
}

extension Fact {
    /// Creates a fact whose id is the digest of its statement's content.
    init(author: MemberID, lamport: LamportStamp, body: FactBody, statement: SignedStatement) {
        self.init(
            id: FactID(Bytes32(sha256: statement.content)), author: author, lamport: lamport,
            body: body, statement: statement)
    }
}
