internal import ArgumentParser

@main
struct Simulate: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "simulate",
        abstract: "Simulate a newsroom under injected faults and check its invariants.",
        discussion: """
            A run simulates a whole newsroom in one process. It uses the daemon's own state, rules \
            and packets on simulated machines, disks, clocks and networks. The same seed and \
            options always give the same run.

            EXAMPLES
              simulate --seeds 200                       200 runs with every kind of fault
              simulate --seeds 50 --policy quorum --faults network,disk
              simulate --seed 42 --trace                 print every event of one run
              simulate --seed 42 --shrink > a.script     reduce a failing run to a script
              simulate --script a.script --trace         play the script
              simulate scale 64,256                      measure large newsrooms
              simulate documents --seeds 200             editor programs and their files

            EXIT STATUS
              0  all seeds passed
              1  a seed failed; one line per failure shows the cause and the replay command
              64 invalid usage
            """,
        subcommands: [
            SeedsCommand.self, ScaleCommand.self, DocumentsCommand.self, ConflictsCommand.self,
            WakesCommand.self,
            WorkerCommand.self,
        ],
        defaultSubcommand: SeedsCommand.self)
}
