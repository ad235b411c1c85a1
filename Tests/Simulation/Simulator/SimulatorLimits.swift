/// The timeouts of the simulated network and the size limits of a run.
enum SimulatorLimits {
    /// The TCP connect timeout for a silent host. A live host answers in under a millisecond.
    static let dial = Delay.seconds(3)
    /// The time after which Linux repeats an unanswered SYN. It doubles with each repetition.
    static let synTimeout = Delay.seconds(1)
    /// The longest time that TCP keeps a silent link: the idle time plus one unanswered probe.
    static let silence = Delay.seconds(11)
    /// The number of datagrams recorded for replay.
    static let recordedDatagrams = 256
    /// The maximum number of machines, including duplicates and machines that join during the run.
    static let hosts = TestNewsroom.most + 4
}
