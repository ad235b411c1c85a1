internal import FoundationEssentials
internal import Glibc

extension Data {
    /// Reads a descriptor, such as a pipe, until the end of the file or until it has more
    /// than `limit` bytes.
    init(contentsOf descriptor: Int32, limit: Int = .max) throws(Failure) {
        self.init()
        var part = [UInt8](repeating: 0, count: 65_536)
        while self.count <= limit {
            let count = read(descriptor, &part, part.count)
            if count < 0, errno == EINTR { continue }
            guard count >= 0 else {
                throw Failure(.other, "cannot read the input: \(String(cString: strerror(errno)))")
            }
            guard count > 0 else { return }
            append(contentsOf: part[..<count])
        }
    }

    /// Reads all of standard input, which is expected to hold `content`.
    static func standardInput(with content: String) throws(Failure) -> Data {
        let data = try Data(contentsOf: STDIN_FILENO, limit: CommandLimits.inputBytes)
        guard data.count <= CommandLimits.inputBytes else {
            throw Failure(
                .usage,
                "standard input has over \(CommandLimits.inputBytes >> 20) MiB; "
                    + "pass only \(content)"
            )
        }
        return data
    }
}
