// Foundation has the same, and 60 MB of other things that the command line's start would pay for.
@_spi(_Unicode) internal import Swift

extension String {
    /// The text in Unicode's normal form C (UAX #15): two keyboards' "é" become one.
    package var normalFormC: String { isPlain ? self : String(UnicodeScalarView(_nfc)) }
}
