internal import BylineClient
internal import Foundation
internal import LocalAPI
internal import QRCodes
internal import Synchronization

/// The ``SeatRegistry`` and its file.
final class SeatStore: Sendable {
    private let files: SeatFiles
    private let state: Mutex<SeatRegistry>

    init(_ files: SeatFiles) throws(Obstacle) {
        self.files = files
        state = Mutex(try files.read(SeatRegistry.self, at: files.registry) ?? SeatRegistry())
    }

    var registry: SeatRegistry { state.withLock { $0 } }

    /// Applies a change once it is on disk.
    func change<Result: Sendable>(_ body: (inout SeatRegistry) -> Result) throws(APIError) -> Result
    {
        try state.withLock { registry throws(APIError) in
            var next = registry
            let result = body(&next)
            do {
                if next != registry { try files.write(json: next, to: files.registry) }
            } catch {
                throw .unavailable("\(error)")
            }
            registry = next
            return result
        }
    }

    func seat(of token: String?) throws(APIError) -> SeatRegistry.Seat {
        let seat = state.withLock { registry in
            let before = registry
            let seat = registry.seat(of: token ?? "", at: Date())
            // A use that cannot be recorded only makes the token expire earlier.
            if registry != before { try? files.write(json: registry, to: files.registry) }
            return seat
        }
        guard let seat else { throw Self.signedOut }
        return seat
    }

    /// Returns a new link to a seat.
    ///
    /// - Parameter token: the guest's token, if she asks. It must not have been revoked meanwhile.
    func link(
        to seat: SeatRegistry.Seat, at origin: String, for lifetime: TimeInterval,
        ifValid token: String? = nil, isForSameBrowser: Bool = false
    ) throws(APIError) -> SeatLink {
        let end = Date() + lifetime
        let code = try change { registry -> String? in
            if let token, registry.seat(of: token, at: Date()) == nil { return nil }
            return registry.issueCode(
                for: seat.member, until: end, endingWith: isForSameBrowser ? token : nil)
        }
        guard let code else { throw Self.signedOut }
        var link = SeatLink(name: seat.name, origin: origin, code: code, expires: Timestamp(end))
        link.qrCode = QRCode(link.url)?.rows ?? []
        return link
    }

    private static var signedOut: APIError {
        APIError(.unauthorized) {
            $0.t("This browser is not signed in. Ask your colleague for a new link.")
        }
    }
}
