internal import BylineClient
internal import Documents
internal import Newsroom
internal import NewsroomAPI
internal import Replication

/// The shell of `byline merge --yes`.
extension Machine {
    func merge() {
        let kept = Set(versions.sorted().map(Texts.revision))
        guard let article = try? ArticleID(Directory.article),
            let view = office.conflictView(on: self),
            let rival = view.nextRival(kept: kept), view.place(of: rival, kept: kept) != .colleague,
            (try? view.mergeBase(of: rival, kept: kept)) != nil,
            (try? view.checkWindows(under: lock(of: Directory.article))) != nil
        else { return }
        office.checkBase(of: rival, in: view, on: self)
        let session = SessionID(high: 0, low: UInt64(office.nextNumber()))
        send(.openSession(session))
        var details = ClaimDetails(session: session)
        details.isUntilOpened = true
        send(.claim(article, details, offline: false)) { [self] _, answer in
            defer { send(.endSession(session)) }
            guard answer?.outcome == .held, let result = write(merging: rival, in: view) else {
                return
            }
            let report = SaveReport(
                revision: SimulatedClient.text(result),
                base: SimulatedClient.text(view.current.revision),
                changes: ChangeReport(.saved, session: session))
            send(.saved(article, report))
        }
    }

    /// Returns the revision of the merged text; nil if the file has changed.
    private func write(merging rival: ConflictText, in view: ConflictView) -> String? {
        guard let file = directory.files[Directory.article], let own = file.text,
            let other = Texts.text(of: rival.revision),
            (try? view.checkFile(is: Texts.revision(of: own))) != nil
        else { return nil }
        recordRead()
        let result = office.texts.make(from: own, other)
        let parents = [office.write(in: file), office.write(of: rival, on: self)]
        office.recordWrite(of: result, to: Directory.article, on: self, by: .program, from: parents)
        versions.formUnion([own, other, result])
        let resolution = view.resolution(
            of: rival, into: Texts.revision(of: result), at: Timestamp(since1970: office.clock.wall)
        )
        for machine in office.machines {
            let author = machine.state.flatMap { theirs in
                state.map { ProgramView(theirs).holder($0.member) }
            }
            machine.conflict.apply(
                resolution, by: author.map(TextAuthor.init) ?? .colleague(name: ""))
        }
        for operation in [
            FileOperation.create(".tmp"), .write(".tmp"), .rename(".tmp", Directory.article),
        ] {
            apply(operation, text: result)
        }
        for name in view.textsEnded(byMerging: rival, resolution).compactMap(\.file) {
            apply(.delete(name))
        }
        return resolution.result
    }
}
