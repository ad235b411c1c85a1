extension String {
    /// The text in Unicode Normalization Form C (UAX #15), so that "é" is the same text on every
    /// keyboard.
    ///
    /// Characters newer than Unicode 15 stay as they are, so that all versions derive the same ids.
    /// Foundation's normalization would link all of ICU into `byline`.
    package var normalFormC: String {
        guard !isPrintableASCII else { return self }
        var bytes = [UInt8]()
        var run = ""
        for scalar in unicodeScalars {
            if scalar.properties.age?.major ?? .max <= 15 {
                run.unicodeScalars.append(scalar)
            } else {
                bytes += exchange(&run, with: "")._nfcCodeUnits + Array(scalar.utf8)
            }
        }
        return String(decoding: bytes + run._nfcCodeUnits, as: UTF8.self)
    }
}
