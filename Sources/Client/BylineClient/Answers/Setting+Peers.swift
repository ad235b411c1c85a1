extension Setting {
    /// The name of the setting that lists the addresses of other daemons.
    package static let peer = "peer"

    /// What the origin of `peer` ends with if the running daemon's list differs from its source.
    package static let changedSuffix = ", changed while running"

    /// The option or variable that takes precedence over the settings file, if one sets the value.
    package var override: String? {
        if origin.hasPrefix("command line") { return "--\(name)" }
        return origin.hasPrefix("$") ? String(origin.prefix { $0 != "," }) : nil
    }

    /// The canonical addresses in the value of `peer`.
    package var addresses: [String] {
        let items = value.split(separator: ", ").filter { $0.contains(":") }
        return items.map { PeerAddress.canonical(String($0)) }
    }
}
