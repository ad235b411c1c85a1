internal import Newsroom
internal import Replication

/// The part of a simulated disk that holds `Memory`, with the rules of Storage's tables.
struct StoredMemory: Equatable {
    private var memory = Memory()
    private var entries: [MemberID: [EntryKey: NewsroomEntry]] = [:]
    private var lastSeen: [MemberID: LastSeen] = [:]
    private var saves: [ArticleID: [StampID: Save]] = [:]

    mutating func apply(_ record: MemoryRecord) {
        switch record {
        case .peerEntries(let new):
            for entry in new { entries[entry.member, default: [:]][entry.key] = entry }
        case .forgetPeerEntries(let member): entries[member] = nil
        case .lastSeen(let seen): lastSeen[seen.member] = seen
        case .knownNetworks(let networks): memory.knownNetworks = networks
        case .candidateNetworks(let candidates): memory.candidateNetworks = candidates
        case .departure(let absence): memory.departure = absence
        case .save(let save, _):
            if saves[save.article]?[save.id] == nil {
                saves[save.article, default: [:]][save.id] = save
            }
        case .forgetSave(let article, let id): saves[article]?[id] = nil
        case .fork(let fork):
            let forks = memory.forks.filter { $0.id != fork.id } + [fork]
            memory.forks = forks.sorted { $0.id < $1.id }.suffix(NewsroomLimits.notices)
        case .forkSeen(let article, let id):
            memory.forks.removeAll { $0.id == id }
            saves[article]?[id]?.isForkSeen = true
        case .savesImported: memory.hasImportedSaves = true
        }
    }

    func read() -> Memory {
        var memory = memory
        memory.peerEntries = entries.values.flatMap(\.values)
            .sorted { ($0.member, $0.version) < ($1.member, $1.version) }
        memory.lastSeen = lastSeen.values.sorted { $0.member < $1.member }
        memory.saves = saves.values.flatMap(\.values)
            .sorted { ($0.article, $0.id) < ($1.article, $1.id) }
        return memory
    }
}
