import Newsroom
import Simulator

/// Where the whole table last found the rarer bugs; `fast` begins there. Once a change makes other
/// runs of these seeds, it only takes longer.
private let lastFound: [PlantedBug: UInt64] = [
    .relaysOmissionBelieved: 282, .relayedEntriesDropped: 60, .quorumWordBeforeItsDisk: 205,
    .clockUnbounded: 18, .factsUnbounded: 10, .instanceNotCompared: 15, .quorumUnnamedTenure: 216,
    .quorumOpenPromiseIgnored: 136, .tombstoneFloorIgnored: 6, .orphanJudgedFromOwnHearingOnly: 20,
    .relaysRunOpened: 35, .removedMemberKept: 13, .cutOffShownAsHeld: 13, .ceilingNotReserved: 135,
]

/// Seeks each planted bug, each from where it was last found (`fast`), or the one of this name, and
/// prints how it was found; false if any was not, or if there is no such bug.
func printPlantedTable(only name: String?) -> Bool {
    let bugs = PlantedBug.allCases.filter { name == nil || name == "fast" || $0.rawValue == name }
    guard !bugs.isEmpty else {
        print("no planted bug is called \(name ?? ""); see the table without a name")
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
