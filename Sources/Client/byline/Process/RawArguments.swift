internal import BylineClient

/// Validates the raw command-line arguments before they are parsed.
enum RawArguments {
    static func check() throws(Obstacle) {
        for index in 1..<max(1, Int(CommandLine.argc)) {
            // Swift repairs invalid UTF-8, which could make two different article ids equal.
            guard let argument = CommandLine.unsafeArgv[index],
                String(validatingCString: argument) == nil
            else { continue }
            throw Obstacle(
                "argument \(index), \"\(String(cString: argument))\", is not UTF-8; type it "
                    + "again, or set a UTF-8 locale")
        }
    }
}
