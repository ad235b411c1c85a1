/// The error that ``ArticleName/normalized(_:)`` throws.
@available(*, deprecated, renamed: "Obstacle")
public typealias ArticleNameError = Obstacle

/// The error that ``HomeLocation/init(home:environment:)`` throws.
@available(*, deprecated, renamed: "Obstacle")
public typealias HomeError = Obstacle

/// Each value equals the error that is thrown for its cause, so `catch` patterns match it.
@available(*, deprecated, message: "catch Obstacle, and show its description")
extension Obstacle {
    /// The article id is empty.
    public static var empty: Self { ArticleName.emptyID }

    /// The article id has more than 256 bytes.
    public static func tooLong(bytes: Int) -> Self { ArticleName.longID(bytes: bytes) }

    /// The article id contains a control character.
    public static func control(_ scalar: Unicode.Scalar) -> Self { ArticleName.controlInID(scalar) }

    /// The name of the home is empty.
    public static var emptyName: Self { HomeLocation.emptyHome }

    /// The path of the socket is too long for a socket address.
    public static func socketPathTooLong(path: String, named: Bool) -> Self {
        HomeLocation.longSocketPath(path, isNamed: named)
    }
}
