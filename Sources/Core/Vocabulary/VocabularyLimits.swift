public enum VocabularyLimits {
    /// The maximum length of a newsroom, editor or device name.
    public static let nameBytes = 128
    /// The maximum length of a desk name.
    public static let deskBytes = 64
    /// The deepest nesting of any JSON. It bounds the recursion, and equals Foundation's limit.
    static let jsonDepth = 512
    /// The deepest nesting of an action's payload or metadata: enough for real data.
    package static let actionDepth = 32
    /// The deepest nesting of a claim's context. BylineClient decodes 64 levels, of which a
    /// response uses up to four.
    package static let contextDepth = 60
}
