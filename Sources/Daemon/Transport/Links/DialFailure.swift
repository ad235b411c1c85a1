internal import Glibc
internal import NIOCore
internal import NIOPosix

public enum DialFailure: Equatable, Sendable {
    /// The host is up, but nothing listens on the port (ECONNREFUSED).
    case refused
    case timedOut
    /// The host cannot be reached: there is no route or interface, or the host does not answer on
    /// its link.
    case unreachable
    /// Any other cause, as text, such as an unknown host name, a failed handshake or a full dial
    /// queue.
    case failed(String)

    /// Classifies a connection error. If a host name has several addresses, a refusal by any of
    /// them takes precedence, because it shows that the host is up.
    init(_ error: any Error) {
        switch error {
        case let failure as NIOConnectionError:
            self = Self(allOf: failure)
        case let failure as IOError:
            self = Self(errorCode: failure.errnoCode, text: "\(failure)")
        case TransportError.systemCall(_, let code):
            self = Self(errorCode: code, text: "\(error)")
        case ChannelError.connectTimeout:
            self = .timedOut
        default:
            self = .failed("\(error)")
        }
    }

    private init(allOf failure: NIOConnectionError) {
        let failures = failure.connectionErrors.map { Self($0.error) }
        if failures.contains(.refused) {
            self = .refused
        } else if let first = failures.first {
            self = first
        } else if failure.dnsAError != nil || failure.dnsAAAAError != nil {
            self = .failed("the host name \(failure.host) is unknown: check it, or give an address")
        } else {
            self = .timedOut
        }
    }

    private init(errorCode: CInt, text: String) {
        switch errorCode {
        case ECONNREFUSED: self = .refused
        case ETIMEDOUT: self = .timedOut
        case ENETUNREACH, EHOSTUNREACH, ENETDOWN, EHOSTDOWN, ENODEV, EADDRNOTAVAIL:
            self = .unreachable
        default: self = .failed(text)
        }
    }
}
