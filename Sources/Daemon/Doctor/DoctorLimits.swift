/// The doctor's limits and thresholds, with their reasons.
enum DoctorLimits {
    /// The days after which a silent machine is noted: longer than a holiday.
    static let silentDays: Int64 = 30
    /// How long the doctor listens, and waits for the daemon and the disk: three beacon periods.
    static let listening: Duration = .milliseconds(3_100)
    /// The number of mDNS queries. Each takes 1.2 s, and together they fit into the listening.
    static let queries = 2
    /// How long a port may take to answer. TCP repeats its request after one second.
    static let connecting: Duration = .milliseconds(2_900)
    /// The time after a first packet by which the kernel has checked a stale neighbour entry. It
    /// asks after 5 s (`delay_first_probe_time`), on a timer that may be late by an eighth.
    static let neighbourCheck: Duration = .milliseconds(6_200)
    /// The latest end of the probes, counted from the start.
    static let probing: Duration = .seconds(7)
    /// How long the daemon may take for its second answer. With `probing`, it stays within 10 s.
    static let secondAnswer: Duration = .milliseconds(1_500)
    /// How long a link's last acknowledgement may confirm a neighbour after its last beacon.
    static let linkLinger: Duration = .seconds(3)

    /// The number of earlier addresses at which an absent member is tried.
    static let addressesPerMember = 3
    /// The number of addresses probed at once. Each needs two of the usual 1,024 descriptors.
    static let endpoints = 384
    /// The number of daemons examined before joining, when they may belong to any newsroom.
    static let strangers = 16

    /// The multicast loss that is reported. Good Wi-Fi loses less, and links repair that.
    static let lossPercent = 10
    /// The multicast loss from which the finding is a problem, and not a note.
    static let problemLossPercent = 20
    /// The free space below which a disk counts as full: too little for SQLite's write-ahead log.
    static let freeBytes: UInt64 = 1 << 20

    /// The number of machines that a sentence names.
    static let namedMachines = 5
    /// The number of nftables chains for which commands are printed.
    static let chains = 4
    /// The bytes read of an nftables listing.
    static let rulesetBytes = 1 << 20
    /// The bytes of a report's findings. `byline` reads the report from a pipe of 64 KiB.
    static let findingBytes = 48 * 1_024
}
