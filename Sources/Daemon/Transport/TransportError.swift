/// The reason why a transport could not start or a socket could not be created.
public enum TransportError: Error, Equatable, CustomStringConvertible {
    case cannotListen(port: UInt16, reason: String)
    case unusableIdentity(reason: String)
    case alreadyStarted
    case systemCall(String, errorCode: Int32)

    /// The failed operation, the cause and the next step.
    public var description: String {
        switch self {
        case .cannotListen(let port, let reason):
            "cannot listen on TCP port \(port): \(reason); choose another, or stop what uses it"
        case .unusableIdentity(let reason):
            "cannot use the member's key for TLS: \(reason); restore the key file"
        case .alreadyStarted:
            "the transport was already started; create a new one"
        case .systemCall(let name, let code):
            "\(name) failed with errno \(code)"
        }
    }
}
