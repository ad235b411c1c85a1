internal import Replication

/// Limits the articles that one member can give to this one unasked.
struct GiftQuota: Hashable, Sendable {
    /// The articles that each member gave to this one unasked, and that this one has not released
    /// since.
    private var gifts: [MemberID: Set<ArticleID>] = [:]
    /// The articles that this member held at startup, by the members whose claims they superseded.
    /// The disk does not record which of them were gifts.
    private var possibleGifts: [MemberID: Set<ArticleID>] = [:]

    /// Records this member's claims that were restored from disk after a restart. A gift whose
    /// claim was renewed is missed until the giver's release arrives, which is a known gap in I10.
    mutating func restore(_ claims: [Claim]) {
        for claim in claims where claim.isHeld {
            for named in claim.supersedes where named.member != claim.member {
                possibleGifts[named.member, default: []].insert(claim.article)
            }
        }
    }

    /// Returns whether this member accepts another gift from `giver`. An article from before the
    /// restart counts as a gift until the previous holder's release is known again.
    func hasRoom(forGiftOf giver: MemberID, in table: LockTable) -> Bool {
        let known = gifts[giver] ?? []
        let presumed = (possibleGifts[giver] ?? []).count {
            !known.contains($0) && table.claim(of: $0, by: giver) == nil
        }
        return known.count + presumed < NewsroomLimits.openGifts
    }

    mutating func accept(_ article: ArticleID, from giver: MemberID) {
        gifts[giver, default: []].insert(article)
    }

    /// Stops counting an article as anyone's gift, because this member no longer holds it.
    mutating func giveUp(_ article: ArticleID) {
        Self.remove(article, from: &gifts)
        Self.remove(article, from: &possibleGifts)
    }

    private static func remove(_ article: ArticleID, from sets: inout [MemberID: Set<ArticleID>]) {
        for (giver, articles) in sets where articles.contains(article) {
            sets[giver] = articles.count > 1 ? articles.subtracting([article]) : nil
        }
    }

    mutating func forget(_ member: MemberID) {
        gifts[member] = nil
        possibleGifts[member] = nil
    }
}
