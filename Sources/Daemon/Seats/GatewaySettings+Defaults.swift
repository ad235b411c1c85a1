internal import BylineClient
internal import LocalAPI
internal import NIOCore

extension GatewaySettings {
    /// Checks the settings, and adds the address and the URL if they are missing.
    ///
    /// - Parameter ownAddress: the address at which guests most likely reach this machine.
    func completed(ownAddress: String?) throws -> Self {
        let isPlain = plainHTTP == true
        guard (certificate == nil) == (key == nil) else {
            throw APIError.badRequest("a certificate needs its key; give --certificate and --key")
        }
        var settings = self
        let typed = listen ?? "\(Self.defaultPort)"
        let whole = typed.contains(":") ? typed : (isPlain ? "127.0.0.1:" : "0.0.0.0:") + typed
        guard let address = try? ListenAddress(whole) else {
            throw APIError.badRequest(
                "the gateway cannot listen at \"\(typed.prefix(64))\"; give one of this machine's "
                    + "IP addresses and a port, such as 0.0.0.0:\(Self.defaultPort)")
        }
        settings.listen = address.description
        if isPlain { try checkProxy(at: address) }
        let origin = try url ?? defaultURL(at: address, ownAddress: ownAddress)
        settings.url = try WebOrigin(origin.hasSuffix("/") ? String(origin.dropLast()) : origin)
            .description
        guard origin.hasPrefix("https://") else {
            throw APIError.badRequest(
                "tokens would cross the network in clear; give a URL that begins with https://")
        }
        return settings
    }

    private func checkProxy(at address: ListenAddress) throws(APIError) {
        let host = address.socket.ipAddress ?? ""
        guard host.hasPrefix("127.") || host == "::1", url != nil, certificate == nil else {
            throw .badRequest(
                "plain HTTP is only for a reverse proxy on this machine; listen on 127.0.0.1, give "
                    + "the proxy's address with --url, and give the certificate to the proxy")
        }
    }

    private func defaultURL(at address: ListenAddress, ownAddress: String?) throws -> String {
        let listening = address.socket.ipAddress.flatMap {
            ["0.0.0.0", "::"].contains($0) ? nil : $0
        }
        let names = try certificate.map(GatewayCertificate.hostNames) ?? []
        // A certificate for *.example.org also names example.org, which is another machine.
        let named = names.first { !$0.contains("*") && !names.contains("*." + $0) }
        guard named != nil || names.isEmpty else {
            throw APIError.badRequest(
                "a wildcard certificate does not name this machine; give its address with --url")
        }
        guard let host = named ?? listening ?? ownAddress else {
            throw APIError.badRequest(
                "this machine has no address on a network; give the guests' address with --url")
        }
        let port = address.socket.port == 443 ? "" : ":\(address.socket.port ?? 0)"
        return "https://" + (host.contains(":") ? "[\(host)]" : host) + port
    }
}
