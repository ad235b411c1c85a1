internal import FoundationEssentials
internal import NewsroomValues
internal import Replication

enum EntryCodec {
    /// The first byte of an entry key.
    private enum Kind {
        static let presence = UInt8(ascii: "p")
        static let claim = UInt8(ascii: "c")
        static let action = UInt8(ascii: "a")
        static let devices = UInt8(ascii: "d")
        static let status = UInt8(ascii: "s")
        static let waitRequest = UInt8(ascii: "w")
        static let answer = UInt8(ascii: "n")
    }

    static func field(
        _ body: EntryBody, key: EntryKey, instance: Instance, version: Version,
        lamport: LamportStamp, census: Census
    ) -> Byline_V1_Entry {
        .filled {
            $0.instance = instance.field
            $0.version = version.number
            $0.lamport = lamport.value
            $0.key = Data(bytes(of: key))
            $0.live = census.count
            $0.liveSum = census.sum
            switch body {
            case .presence(let presence):
                $0.presence.base = presence.base.number
                $0.presence.floor = presence.floor.number
                $0.presence.forgotten = presence.forgotten.value
                $0.presence.software = presence.software?.description ?? ""
            case .claim(let claim):
                $0.claim = ClaimCodec.field(claim)
            case .action(let action):
                $0.action = ActionCodec.field(action)
            case .expiredAction:
                $0.action = Byline_V1_Action()
            case .devices(let members):
                $0.devices.members = members.map(\.key.field)
            case .status(let status):
                $0.status = status.field
            case .wish(let waitRequest):
                $0.wish = WaitEntryCodec.field(waitRequest)
            case .withdrawnWish:
                $0.wish = Byline_V1_Wish()
            case .answer(let answer):
                $0.answer = AnswerCodec.field(answer)
            case .unknown:
                break
            }
        }
    }

    /// Decodes an entry without its certificate, and without verifying its signature.
    static func value(of parsed: ParsedStatement) throws(WireError) -> NewsroomEntry {
        guard case .entry(let field) = parsed.kind, field.hasInstance, field.version > 0 else {
            throw .malformed
        }
        if case .action = field.body {
            try parsed.requireSize(WireLimits.actionStatementBytes)
        } else {
            try parsed.requirePlainSize(besides: certificate(of: parsed).votes.count)
        }
        let (key, body) = try keyAndBody(of: field, member: parsed.member)
        return NewsroomEntry(
            member: parsed.member, instance: try Instance(field: field.instance),
            version: Version(field.version), lamport: try LamportStamp(field: field.lamport),
            key: key, payload: NewsroomPayload(body: body, statement: parsed.statement),
            census: Census(count: field.live, sum: field.liveSum))
    }

    /// Returns the certificate of the statement's claim, or an empty certificate if there is none.
    static func certificate(of parsed: ParsedStatement) -> Byline_V1_Certificate {
        guard case .entry(let field) = parsed.kind, case .claim(let claim) = field.body else {
            return Byline_V1_Certificate()
        }
        return claim.certificate
    }

    static func bytes(of key: EntryKey) -> [UInt8] {
        switch key {
        case .presence: [Kind.presence]
        case .claim(let article): [Kind.claim] + article.text.utf8
        case .action(let slot):
            [Kind.action, UInt8(slot.number >> 8), UInt8(truncatingIfNeeded: slot.number)]
        case .devices: [Kind.devices]
        case .status: [Kind.status]
        case .wish(let article): [Kind.waitRequest] + article.text.utf8
        case .answer(let article, let asker):
            [Kind.answer] + asker.key.bytes + article.text.utf8
        case .other(let bytes): bytes
        }
    }

    /// Decodes an entry key. Bytes that match no known key format decode as `other`.
    private static func key(of bytes: [UInt8]) throws(WireError) -> EntryKey {
        guard (1...WireLimits.keyBytes).contains(bytes.count) else { throw .malformed }
        func article(from start: Int) -> ArticleID? {
            String(validating: bytes.dropFirst(start), as: UTF8.self).flatMap { try? ArticleID($0) }
        }
        let known: EntryKey? =
            switch bytes[0] {
            case Kind.presence where bytes.count == 1: .presence
            case Kind.devices where bytes.count == 1: .devices
            case Kind.status where bytes.count == 1: .status
            case Kind.claim: article(from: 1).map { .claim($0) }
            case Kind.waitRequest: article(from: 1).map { .wish($0) }
            case Kind.action where bytes.count == 3:
                ActionSlot(UInt16(bytes[1]) << 8 | UInt16(bytes[2])).map { .action($0) }
            case Kind.answer:
                Bytes32(Array(bytes.dropFirst().prefix(Bytes32.count))).flatMap { asker in
                    article(from: 1 + Bytes32.count).map { .answer($0, MemberID(asker)) }
                }
            default: nil
            }
        return known ?? .other(bytes)
    }

    /// Decodes an entry's key and body. A body or an enum value of a later version decodes as
    /// `unknown`. Such an entry is still stored under its key and relayed, so that all versions
    /// hold the same entries.
    private static func keyAndBody(
        of field: Byline_V1_Entry, member: MemberID
    ) throws(WireError) -> (EntryKey, EntryBody) {
        let bytes = Array(field.key)
        let key: EntryKey
        let body: EntryBody
        switch field.body {
        case .presence(let presence):
            key = .presence
            body = .presence(try value(of: presence, in: field))
        case .claim(let claim):
            let claim = try ClaimCodec.value(of: claim, member: member)
            // Clocks merge only the entry's stamp, so a higher claim stamp would be ahead of every
            // clock.
            guard claim.id.lamport.value <= field.lamport else { throw .malformed }
            key = .claim(claim.article)
            body = .claim(claim)
        case .action(let action):
            key = try self.key(of: bytes)
            guard case .action = key else { throw .malformed }
            body = try self.body(of: action, field, member: member)
        case .devices(let devices):
            guard devices.members.count <= NewsroomLimits.devices else { throw .tooMany }
            key = .devices
            body = .devices(try devices.members.map(MemberID.init(field:)))
        case .status(let status):
            key = .status
            body = .status(MemberStatus(field: status, written: field.lamport))
        case .wish(let waitRequest):
            let article = try ArticleID(
                field: String(decoding: bytes.dropFirst(), as: UTF8.self))
            key = .wish(article)
            body = try self.body(of: waitRequest, field, article, member)
        case .answer(let answer):
            do {
                let answer = try AnswerCodec.value(of: answer)
                key = .answer(answer.article, answer.asker)
                body = .answer(answer)
            } catch {
                guard error == .unknownVersion else { throw error }
                return (try self.key(of: bytes), .unknown)
            }
        case nil:
            key = try self.key(of: bytes)
            body = .unknown
            // A known key requires a body, even one that only a later version can decode.
            if case .other = key { break }
            // Earlier versions accept this key without a body.
            if key == .status { break }
            guard field.hasUnknownFields else { throw .malformed }
        }
        guard self.bytes(of: key) == bytes else { throw .malformed }
        return (key, body)
    }

    private static func body(
        of action: Byline_V1_Action, _ field: Byline_V1_Entry, member: MemberID
    ) throws(WireError) -> EntryBody {
        guard !action.isBlank else { return .expiredAction }
        let action = try ActionCodec.value(of: action, member: member)
        // As with claims, a stamp above the entry's would be ahead of every clock.
        guard action.id.lamport.value <= field.lamport else { throw .malformed }
        return .action(action)
    }

    private static func body(
        of waitRequest: Byline_V1_Wish, _ field: Byline_V1_Entry, _ article: ArticleID,
        _ member: MemberID
    ) throws(WireError) -> EntryBody {
        guard !waitRequest.isBlank else { return .withdrawnWish }
        let waitRequest = try WaitEntryCodec.value(of: waitRequest, member: member)
        let stamp =
            waitRequest.ask.map { max($0.lamport, waitRequest.lamport) } ?? waitRequest.lamport
        guard waitRequest.article == article, stamp.value <= field.lamport else { throw .malformed }
        return .wish(waitRequest)
    }

    /// Decodes a presence. It may refer only to earlier writes, and its own version must be above
    /// its floor.
    private static func value(
        of field: Byline_V1_Presence, in entry: Byline_V1_Entry
    ) throws(WireError) -> Presence {
        // As with claims, a stamp above the entry's would be ahead of every clock.
        guard field.base <= entry.version, field.floor < entry.version,
            field.forgotten <= entry.lamport
        else { throw .malformed }
        return Presence(
            base: Version(field.base), floor: Version(field.floor),
            forgotten: try LamportStamp(field: field.forgotten),
            // Version 0.1.0 relays this text unchecked, so an invalid value must not invalidate the
            // message.
            software: try? Text(field: field.software, limit: NewsroomLimits.softwareBytes))
    }
}
