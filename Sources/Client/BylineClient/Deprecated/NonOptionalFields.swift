/// Adds non-optional forms of properties that are optional.
///
/// A type cannot declare two properties with one name, but a protocol extension can add the second.
/// The compiler chooses it only where the optional property does not fit.
@available(*, deprecated, message: "unwrap the optional property")
public protocol NonOptionalFields {}

@available(*, deprecated)
extension Lock: NonOptionalFields {}

@available(*, deprecated, message: "unwrap the optional property")
extension NonOptionalFields where Self == Lock {
    /// How many members have the claim. Without a count, only the queried daemon is known.
    @_disfavoredOverload
    public var seenBy: SeenBy {
        let stored: SeenBy? = seenBy
        return stored ?? SeenBy(atLeast: 1, of: 1)
    }
}

@available(*, deprecated)
extension ActivityRequest: NonOptionalFields {}

@available(*, deprecated, message: "unwrap the optional property")
extension NonOptionalFields where Self == ActivityRequest {
    /// The articles that the session has open.
    @_disfavoredOverload
    public var viewing: [String] {
        let stored: [String]? = viewing
        return stored ?? []
    }
}

@available(*, deprecated)
extension DeviceRequest: NonOptionalFields {}

@available(*, deprecated, message: "unwrap the optional property")
extension NonOptionalFields where Self == DeviceRequest {
    /// Whether the machine belongs to the same editor.
    @_disfavoredOverload
    public var own: Bool {
        let stored: Bool? = own
        return stored ?? true
    }
}
