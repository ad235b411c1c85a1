// Foundation also offers normalization, but loading its 60 MB would slow the CLI's startup.
@_spi(_Unicode) internal import Swift

extension String {
    /// The text in Unicode Normalization Form C (UAX #15), in which both encodings of "é" are
    /// equal.
    package var normalFormC: String { isPlain ? self : String(UnicodeScalarView(_nfc)) }
}
