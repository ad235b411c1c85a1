public import Testing

// Root in a container can lack any privilege, so each trait tries the operation itself.
extension Trait where Self == ConditionTrait {
    /// Skips a test unless it can create network namespaces and interfaces in them.
    public static var needsNetworkNamespaces: Self {
        .enabled(if: Probes.canCreateInterfaces, "needs the right to set up network namespaces")
    }

    /// Skips a test unless it can act as user 4711.
    public static var needsOtherUser: Self {
        .enabled(if: Probes.canChangeUser, "needs the right to act as another user")
    }

    /// Skips a test unless the loopback interface has an IPv6 address.
    public static var needsIPv6Loopback: Self {
        .enabled(if: Probes.hasIPv6Loopback, "needs IPv6 on the loopback interface")
    }
}

private enum Probes {
    static let canCreateInterfaces: Bool =
        NamespacedThread.obstacle == nil
        && succeeds("unshare", "--net", "ip", "link", "add", "type", "veth")
    static let canChangeUser: Bool = succeeds(
        "setpriv", "--reuid=4711", "--regid=4711", "--clear-groups", "true")
    static let hasIPv6Loopback: Bool = succeeds("grep", "-qw", "lo", "/proc/net/if_inet6")
}

private func succeeds(_ words: String...) -> Bool {
    (try? Command.run(words)) != nil
}
