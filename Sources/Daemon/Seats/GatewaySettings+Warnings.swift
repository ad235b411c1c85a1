internal import BylineClient
internal import Foundation
internal import NIOCore

/// Why the guests' links may not open.
extension GatewaySettings {
    private var host: String { GatewayCertificate.host(of: url ?? "") }

    /// - Parameter own: this machine's IP addresses.
    func addressWarning(own: [String]) -> String? {
        guard let address = (try? SocketAddress(ipAddress: host, port: 0))?.ipAddress,
            !own.contains(address), !address.hasPrefix("127.")
        else { return nil }
        return """
            the guests' links lead to \(host), which is not an address of this machine; give it \
            that address again, or run `byline seats enable --url` with the new one, and then \
            `byline seats link` for each guest
            """
    }

    /// Warns from 30 days before the certificate ends, or before the gateway replaces its own.
    func expiryWarning(expires: Date, at now: Date) -> String? {
        let end = certificate == nil ? expires - SeatLimits.certificateMargin : expires
        guard end <= now + SeatLimits.certificateNotice else { return nil }
        let day = Timestamp(end).dayAndMinute
        guard let certificate else {
            return "the guests' certificate is replaced on \(day), and their browsers will then "
                + "warn once; give them the new fingerprint from `byline seats list` then"
        }
        return "the guests' certificate \(certificate) ends on \(day), and guests cannot connect "
            + "after that; renew it, and the gateway reads it within an hour"
    }

    var certificateWarning: String? {
        guard let certificate, (try? GatewayCertificate.covers(host, at: certificate)) == false
        else { return nil }
        return """
            the certificate \(certificate) does not cover \(host), so browsers warn of it; run \
            `byline seats enable` with another --certificate, or with a --url that it covers
            """
    }
}
