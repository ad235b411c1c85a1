internal import Foundation

extension String {
    /// The text in Unicode Normalization Form C (UAX #15), so that "é" is the same text on every
    /// keyboard.
    package var normalFormC: String {
        isPrintableASCII ? self : precomposedStringWithCanonicalMapping
    }
}
