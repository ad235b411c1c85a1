/// Size limits for user input.
public enum VocabularyLimits {
    /// The maximum length of a newsroom, editor or device name.
    public static let nameBytes = 128
    /// The maximum length of a desk name.
    public static let deskBytes = 64
}
