internal import BylineClient
internal import Comparison
internal import DocumentIO
internal import FoundationEssentials
internal import Glibc

/// A text to compare, and what it is called.
struct TextFile {
    var path: String
    let label: String
}

/// A private directory with the programs of the module Comparison. It goes with this object.
final class PythonRun {
    /// LibreOffice's Python bindings belong to the system's Python.
    private static let python = "/usr/bin/python3"
    private let directory: String

    init() throws {
        guard access(Self.python, X_OK) == 0 else {
            throw Failure(
                .other, "comparing texts needs \(Self.python); install the package python3")
        }
        let parent = FileManager.default.temporaryDirectory.path
        var template = Array(Path.join(parent, "byline-XXXXXX").utf8CString)
        guard let name = mkdtemp(&template).map({ String(cString: $0) }) else {
            throw FolderError(cannot: "create a directory in \(parent)")
        }
        directory = name
        for (name, source) in PythonProgram.modules {
            try Files.create(path(name), Array(source.utf8))
        }
    }

    deinit { try? FileManager.default.removeItem(atPath: directory) }

    func path(_ name: String) -> String { Path.join(directory, name) }

    /// Runs a program, and returns its exit status.
    func run(
        _ program: String, _ options: [String], _ texts: [TextFile], output: Int32 = STDOUT_FILENO
    ) async -> Int32 {
        defer { withExtendedLifetime(self) {} }
        let arguments = options + ["--"] + texts.flatMap { [$0.path, $0.label.withoutControls] }
        return await ChildProcess.run(
            [Self.python, "-E", "-s", "-B", path(program + ".py")] + arguments,
            with: InheritedDescriptors(), output: output)
    }

    /// Runs a program, and returns what it prints.
    func output(of program: String, _ options: [String], _ texts: [TextFile]) async throws
        -> [UInt8]
    {
        let file = open(path("output"), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw FolderError(cannot: "create \(path("output"))") }
        defer { close(file) }
        _ = await run(program, options, texts, output: file)
        return try Files.read(path("output"), limit: .max)
    }
}
