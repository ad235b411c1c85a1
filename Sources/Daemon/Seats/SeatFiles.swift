internal import BylineClient
internal import DurableFiles
internal import Foundation
internal import PrivateFiles

/// The directory `seats` in the host's home. It has the gateway's files, and a home for each seat.
struct SeatFiles: Sendable {
    let directory: String

    init(of host: HomeLocation) { directory = host.state + "/seats" }

    /// The gateway's settings. The file exists while seats are enabled.
    var settings: String { directory + "/gateway.json" }
    var disabledSettings: String { directory + "/gateway.disabled.json" }
    var registry: String { directory + "/seats.json" }
    /// The gateway's own certificate, followed by its key.
    var certificate: String { directory + "/certificate.pem" }
    /// Where the host's daemon reaches the gateway.
    var socket: String { directory + "/gateway.sock" }

    func home(of seat: String) throws(Obstacle) -> HomeLocation {
        try HomeLocation(home: directory + "/" + seat)
    }

    /// Returns a file's bytes, or nil if it is missing.
    func read(_ path: String) throws(Obstacle) -> Data? {
        do {
            guard try PrivateFile.check(path, isSecret: true) else { return nil }
            return try Data(contentsOf: URL(fileURLWithPath: path))
        } catch {
            throw Obstacle(
                (error as? ExposedFile)?.description ?? "\(path) cannot be read; check the disk")
        }
    }

    func read<Value: Decodable>(_ type: Value.Type, at path: String) throws(Obstacle) -> Value? {
        guard let data = try read(path) else { return nil }
        guard let value = try? APICoding.decode(type, from: data) else {
            throw Obstacle("\(path) is damaged; restore it from a backup, or delete it")
        }
        return value
    }

    /// Replaces a file, which is on disk afterwards: a revoked token must not come back.
    func write(_ data: Data, to path: String) throws(Obstacle) {
        mkdir(directory, 0o700)
        do {
            try DurableFile.replace(path, with: data)
        } catch {
            throw Obstacle(error.description)
        }
    }

    func write(json value: some Encodable, to path: String) throws {
        try write(try APICoding.encode(value), to: path)
    }
}
