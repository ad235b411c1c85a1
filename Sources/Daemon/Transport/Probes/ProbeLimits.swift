enum ProbeLimits {
    /// The interval between datagrams that test a firewall. Several are sent, so that random loss
    /// does not look like a block.
    static let loopInterval: Duration = .milliseconds(100)
    /// The interval between datagrams to a colleague's UDP port. Linux sends a host one ICMP error
    /// a second, after a burst of six.
    static let datagramInterval: Duration = .milliseconds(500)
    /// The bytes kept of a multicast datagram: enough for its header.
    static let headerBytes = 64
    /// The maximum number of datagrams that one group probe keeps, so that a flood cannot exhaust
    /// the memory.
    static let datagrams = 16_384
}
