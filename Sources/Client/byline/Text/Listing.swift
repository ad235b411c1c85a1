internal import BylineClient

/// Prints the result of `byline who` or `byline locks`, with the caveat that belongs to it.
struct Listing {
    let status: BriefStatus?
    let isJSON: Bool
    var isVerbose = false
    var desk: String?

    func print(_ members: [Presence]) throws {
        try print(json: members) {
            guard !members.isEmpty else {
                return try Output.lines(["Nobody is editing an article\(Phrases.ofDesk(desk))."])
            }
            let table = people(members)
            if isVerbose {
                try Output.table(PeopleTable.verboseHeader, table.verboseRows(of: members))
            } else {
                try Output.table(PeopleTable.header, table.rows(of: table.people))
            }
        }
    }

    /// - Parameters:
    ///   - outside: a line for each document that is open without a lock.
    ///   - isFiltered: whether the user has asked for some articles only.
    func print(
        _ locks: [Lock], among members: [Presence], outside: [String], isFiltered: Bool = false
    ) throws {
        try print(json: locks) {
            guard !locks.isEmpty else {
                let subject = isFiltered ? "No such article" : "No article"
                return try Output.lines(["\(subject)\(Phrases.ofDesk(desk)) is held."] + outside)
            }
            let table = LockTable(people: people(members), isVerbose: isVerbose)
            try Output.table(table.header, table.rows(of: locks))
            try Output.lines(outside)
        }
    }

    private func people(_ members: [Presence]) -> PeopleTable {
        PeopleTable(members, isCutOff: status?.cutOff == true)
    }

    private func print(json: some Encodable, orText text: () throws -> Void) throws {
        let caveat = status?.caveat
        if let caveat, caveat.isRemoval, !isJSON {
            return try Output.lines([caveat.text.asSentence])
        }
        caveat?.print()
        if isJSON { try Output.json(json) } else { try text() }
    }
}
