public import Foundation
internal import Subprocess
internal import Synchronization
internal import SystemPackage

/// A process that a test has started, in the namespaces of the starting thread and in its own
/// process group. It gives swift-subprocess a blocking interface.
public final class Child: Sendable {
    /// Its process id.
    public let pid: Int32
    private let run: Run

    /// How a process ended.
    public enum Ending: Equatable, Sendable {
        /// It exited with this status.
        case exit(Int32)
        /// It was terminated by this signal.
        case signal(Int32)

        /// The status as a shell reports it.
        public var status: Int32 {
            switch self {
            case .exit(let code): code
            case .signal(let number): 128 + number
            }
        }
    }

    /// Starts a program, which is looked up in the test's own `PATH`.
    ///
    /// - Parameters:
    ///   - words: the program and its arguments.
    ///   - directory: its working directory; the test's if nil.
    ///   - environment: its whole environment; the test's if nil.
    ///   - input: its standard input; `/dev/null` if nil, as with `output` and `errors`.
    public init(
        _ words: [String], in directory: URL? = nil, environment: [String: String]? = nil,
        input: FileHandle? = nil, output: FileHandle? = nil, errors: FileHandle? = nil
    ) throws {
        let null = try FileHandle(forUpdating: URL(fileURLWithPath: "/dev/null"))
        defer { withExtendedLifetime((null, input, output, errors)) {} }
        let streams = [input, output, errors].map {
            FileDescriptor(rawValue: ($0 ?? null).fileDescriptor)
        }
        let command = try NamespacedThread.prefixForCurrentThread(in: directory) + words
        let variables = environment ?? ProcessInfo.processInfo.environment
        let run = Run()
        // Tests block the threads of the default executor while they wait for a process.
        Task(executorPreference: ProcessExecutor.shared) {
            await run.perform(command, in: directory, variables, streams)
        }
        run.started.wait()
        self.run = run
        pid = try run.state.withLock { state in
            guard let pid = state.pid else {
                throw NotAsExpected(description: "cannot start \(words): \(state.problem)")
            }
            return pid
        }
    }

    /// Whether it is still running.
    public var isRunning: Bool { run.state.withLock { $0.ending == nil } }

    /// Sends it a signal, unless it has ended.
    public func send(_ signal: Int32) {
        if isRunning { kill(pid, signal) }
    }

    /// Blocks the thread until the process ends.
    @discardableResult
    public func wait() -> Ending {
        run.ended.wait()
        return ending
    }

    /// Waits until the process ends, without blocking a thread.
    public func end() async -> Ending {
        await withCheckedContinuation { continuation in
            run.ended.notify(queue: ProcessExecutor.shared.queue) { continuation.resume() }
        }
        return ending
    }

    private var ending: Ending { run.state.withLock { $0.ending } ?? .exit(-1) }
}

/// The progress of one process.
private final class Run: Sendable {
    struct State {
        var pid: Int32?
        var ending: Child.Ending?
        var problem = ""
    }

    let state = Mutex(State())
    let started = DispatchSemaphore(value: 0)
    let ended = DispatchGroup()

    init() { ended.enter() }

    func perform(
        _ words: [String], in directory: URL?, _ variables: [String: String],
        _ streams: [FileDescriptor]
    ) async {
        defer { ended.leave() }
        var options = PlatformOptions()
        options.processGroupID = 0
        let environment = variables.map { (Environment.Key(stringLiteral: $0.key), $0.value) }
        do {
            let path =
                words[0].contains("/")
                ? FilePath(words[0])
                : try await Executable.name(words[0]).resolveExecutablePath(in: .inherit)
            let result = try await Subprocess.run(
                .path(path),
                arguments: Arguments(
                    executablePathOverride: words[0], remainingValues: Array(words.dropFirst())),
                environment: .custom(Dictionary(uniqueKeysWithValues: environment)),
                workingDirectory: directory.map { FilePath($0.path) }, platformOptions: options,
                input: .fileDescriptor(streams[0], closeAfterSpawningProcess: false),
                output: .fileDescriptor(streams[1], closeAfterSpawningProcess: false),
                error: .fileDescriptor(streams[2], closeAfterSpawningProcess: false)
            ) { execution in
                state.withLock { $0.pid = execution.processIdentifier.value }
                started.signal()
            }
            let ending: Child.Ending =
                switch result.terminationStatus {
                case .exited(let code): .exit(code)
                case .signaled(let signal): .signal(signal)
                }
            state.withLock { $0.ending = ending }
        } catch {
            state.withLock {
                $0.problem = "\(error)"
                $0.ending = .exit(-1)
            }
            started.signal()
        }
    }
}

/// Runs the tasks that supervise processes on a queue of their own.
private final class ProcessExecutor: TaskExecutor {
    static let shared = ProcessExecutor()
    let queue = DispatchQueue(label: "byline.tests.processes")

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        queue.async { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}
