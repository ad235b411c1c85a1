internal import Replication

/// The known saves of one article, and which of them was made from which.
///
/// A claim carries only its last save, so a node often lacks some of a colleague's saves. It knows
/// all recent saves of its own member. See Protocol.md, Revisions.
struct SaveAncestry {
    /// Sorted by position.
    let saves: [Save]

    /// Returns the earlier save that `save` names as its base or as the origin of its run.
    ///
    /// If the link has no Lamport stamp, this is the first save with that name, because later saves
    /// with the same name are reverts. Saves that the same member made after `save` never match.
    func find(_ link: Revision.Base?, of save: Save) -> Save? {
        guard let link else { return nil }
        return saves.first { candidate in
            guard link.mayEqual(candidate.asBase), candidate.id != save.id else { return false }
            if candidate.id.member == save.id.member, save.id < candidate.id { return false }
            return link.lamport != nil || !isKnownDescendant(candidate, of: save)
        }
    }

    /// Ada saves the first change of an article, and Grace undoes it. Grace's save has the name of
    /// Ada's base, but its stamps show that it came later.
    private func isKnownDescendant(_ later: Save, of save: Save) -> Bool {
        func exact(_ link: Revision.Base?) -> Save? { saves.first { $0.asBase == link } }
        return sequence(first: later) { exact($0.revision.base) ?? exact($0.revision.run?.origin) }
            .prefix(NewsroomLimits.savesPerArticle).contains { $0.id == save.id }
    }

    /// Returns the pairs of a member's save and a colleague's that have left the same revision.
    /// The member's oldest save comes first, with the colleague's newest.
    ///
    /// - Parameter acrossRuns: whether a colleague's run counts too, and not only her save's base.
    func forks(of member: MemberID, acrossRuns: Bool) -> [(own: Save, other: Save)] {
        let colleagues = saves.reversed().filter { $0.id.member != member }
        guard !colleagues.isEmpty else { return [] }
        return saves.filter { $0.id.member == member }.flatMap { own -> [(Save, Save)] in
            guard let base = own.revision.base, base.name != own.revision.name else { return [] }
            let savesOfBase = colleagues.filter { base.mayEqual($0.asBase) }
            func hasLeftBase(_ other: Save) -> Bool {
                if base.mayEqual(other.revision.base) { return true }
                guard acrossRuns else { return false }
                // Ada saves a1 and a2 from r, and Cy c1 and c2. Ada's node knows only c2.
                if base.mayEqual(other.revision.run?.origin) { return true }
                // Ada saves r1, a1 and a2, and Grace g1 from r1. Grace's node knows r1 and a2.
                return savesOfBase.contains { $0.isEarlierInRun(than: other) }
            }
            return colleagues.filter { other in
                hasLeftBase(other) && ![base.name, own.revision.name].contains(other.revision.name)
                    && !descends(other, from: own) && !descends(own, from: other)
            }.map { (own, $0) }
        }
    }

    /// Returns whether bases, origins and earlier saves of a run lead from one save to another.
    private func descends(_ save: Save, from ancestor: Save) -> Bool {
        var reached: Set = [save.id]
        var unvisited = [save]
        while let later = unvisited.popLast() {
            let links = [later.revision.base, later.revision.run?.origin]
            let parents =
                links.compactMap { find($0, of: later) }
                + saves.filter { $0.isEarlierInRun(than: later) }
            unvisited += parents.filter { reached.insert($0.id).inserted }
        }
        return reached.contains(ancestor.id)
    }
}
