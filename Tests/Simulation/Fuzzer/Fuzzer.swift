import Foundation

private typealias Callback = @convention(c) (UnsafePointer<UInt8>?, Int) -> CInt

@_silgen_name("LLVMFuzzerRunDriver")
private func runDriver(
    _ count: UnsafeMutablePointer<CInt>,
    _ arguments: UnsafeMutablePointer<UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>>,
    _ callback: Callback
) -> CInt

/// Runs the chosen target on one input. libFuzzer finds this function by its C name.
@_cdecl("LLVMFuzzerTestOneInput")
public func testOneInput(_ start: UnsafePointer<UInt8>?, _ count: Int) -> CInt {
    Fuzzer.target(Array(UnsafeBufferPointer(start: start, count: count)))
    return 0
}

/// Passes libFuzzer's inputs to the target that `FUZZ_TARGET` names. `scripts/fuzz` runs it.
@main
enum Fuzzer {
    nonisolated(unsafe) static var target: ([UInt8]) -> Void = { _ in }

    static func main() throws {
        signal(SIGPIPE, SIG_IGN)
        let environment = ProcessInfo.processInfo.environment
        target = try target(environment["FUZZ_TARGET"] ?? "", environment["FUZZ_DATA"] ?? "")
        var count = CommandLine.argc
        var arguments = CommandLine.unsafeArgv
        exit(runDriver(&count, &arguments) { testOneInput($0, $1) })
    }

    /// - Parameter data: a directory with a release's recorded traffic, one folder for each policy.
    private static func target(_ name: String, _ data: String) throws -> ([UInt8]) -> Void {
        switch name {
        case "packets":
            let nodes = try ["advisory", "quorum"].map { try RecordedNode(at: data + "/" + $0) }
            return { input in for node in nodes { node.receive(input) } }
        case "http": return try Server.daemon(home: data + "/advisory/home").exchange
        case "gateway": return try Server.gateway(home: data + "/advisory/home").exchange
        case "json": return Parsers.json
        case "dns": return Parsers.dns
        case "netlink": return Parsers.netlink
        case "codes": return Parsers.codes
        case "pairing": return Parsers.pairing
        case "markers": return Parsers.markers
        case "jsonrpc": return Parsers.jsonRPC
        case "hook": return Parsers.hookInput
        default: throw CocoaError(.featureUnsupported)
        }
    }
}
