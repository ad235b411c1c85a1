import Newsroom
import Simulator

/// The seeds at which a search last found the rarer bugs. `fast` starts there. If a code
/// change alters these runs, the search only takes longer.
private let lastFound: [PlantedBug: UInt64] = [
    .restampForgotten: 24, .quorumUnnamedTenure: 360, .quorumOpenPromiseIgnored: 321,
    .instanceNotCompared: 34, .relaysRunOpened: 51,
    .relaysOmissionBelieved: 593, .relayedEntriesDropped: 206,
    .ceilingNotReserved: 137, .quorumWordBeforeItsDisk: 800,
    .orphanJudgedFromOwnHearingOnly: 673, .suspendUnnoticed: 11,
    .cutOffShownAsHeld: 14, .removalKeepsNothing: 45,
]

/// Searches for planted bugs and prints how each was found. `name` selects one bug, or is `fast` to
/// start each search at its last known seed, or nil for a full search. Returns false if a bug was
/// not found or the name is unknown.
func printPlantedTable(only name: String?) -> Bool {
    let bugs = PlantedBug.allCases.filter { name == nil || name == "fast" || $0.rawValue == name }
    guard !bugs.isEmpty else {
        Output.error(
            "unknown planted bug \(name ?? ""); run `simulate --planted` to see all of them")
        return false
    }
    var isEveryOneFound = true
    for bug in bugs {
        print("\(bug.rawValue): \(bug.summary)")
        let workload =
            bug.needsWorkingWeek ? "a working week" : "faults: \(FaultList(kinds: bug.faults).text)"
        let conditions = "  \(bug.policy), \(workload)"
        let most: UInt64 = 5_000
        let first = name == "fast" ? lastFound[bug] ?? 1 : 1
        if let found = PlantedSearch.find(bug, seeds: first...most) {
            print("\(conditions): found at seed \(found.seed) by \(found.violation)")
        } else {
            isEveryOneFound = false
            print("\(conditions): NOT FOUND by \(bug.invariant.rawValue) up to seed \(most)")
        }
    }
    return isEveryOneFound
}
