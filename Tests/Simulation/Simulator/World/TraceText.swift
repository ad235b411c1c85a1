internal import Newsroom
internal import Replication

/// Formats events and effects as readable lines: each case's name, followed by its values. Ids are
/// shortened, and binary data is omitted.
enum TraceText {
    static func line(_ action: Action, _ effects: [Effect]) -> String {
        let out = effects.map(text).joined(separator: ", ")
        return out.isEmpty ? text(action) : "\(text(action)) -> \(out)"
    }

    static func name(_ command: Command) -> String { text(command) }

    static func name(_ claim: Claim) -> String {
        let word = claim.isHeld ? "" : " released"
        let recipient = claim.offer.map { " to \(short($0.member))" } ?? ""
        let seal =
            claim.isEstablished
            ? " established"
            : claim.certificate == nil ? "" : claim.past == nil ? " certified" : " past"
        return "\(claim.article)[\(name(claim.id)) term \(claim.term.number)"
            + "\(word)\(recipient)\(seal)]"
    }

    static func name(_ claim: StampID) -> String { "\(claim.lamport.value)@\(short(claim.member))" }

    static func short(_ member: MemberID) -> String { String(member.key.hex.prefix(4)) }

    private static func text(_ value: Any) -> String {
        switch value {
        case let claim as Claim: return name(claim)
        case let id as StampID: return name(id)
        case let member as MemberID: return short(member)
        case let session as SessionID: return String("\(session)".prefix(4))
        case let boot as Boot: return "with ceiling \(boot.ceiling.value)"
        case let fact as Fact: return "by \(short(fact.author))"
        case let beacon as Beacon: return "\(short(beacon.member))#\(beacon.counter)"
        case let run as Instance: return "run \(run.start.value)"
        case is [UInt8], is Bytes32, is NewsroomID, is SignedStatement, is Digest, is JournalTask,
            is JournalAnswer, is HistoryMessage:
            return ""
        case let articles as Set<ArticleID> where !articles.isEmpty:
            return joined(articles.sorted())
        case let values as [Any]: return "[\(joined(values))]"
        default: return parts(of: value)
        }
    }

    private static func parts(of value: Any) -> String {
        let mirror = Mirror(reflecting: value)
        let parts = mirror.children.map(\.value)
        switch mirror.displayStyle {
        case .optional: return joined(parts)
        case .enum where !parts.isEmpty: return joined([mirror.children.first?.label ?? ""] + parts)
        case .struct where value is any CustomStringConvertible: return "\(value)"
        default: return parts.isEmpty ? "\(value)" : joined(parts)
        }
    }

    private static func joined(_ values: [Any]) -> String {
        values.map(text).filter { !$0.isEmpty }.joined(separator: " ")
    }
}
