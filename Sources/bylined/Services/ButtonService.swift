internal import BylineClient
internal import Foundation
internal import Notifications
internal import ServiceLifecycle
internal import Subprocess
internal import SystemPackage

/// Performs the requests of the desktop notification buttons that the editor presses, and shows the
/// results.
struct ButtonService: Service {
    let notifier: Notifier
    /// A press becomes an ordinary API request or command for this home.
    let home: HomeLocation

    func run() async throws {
        await withDiscardingTaskGroup { group in
            // LibreOffice takes a while to start.
            for await press in notifier.presses.cancelOnGracefulShutdown() {
                group.addTask { await perform(press) }
            }
            group.cancelAll()
        }
    }

    private func perform(_ press: NotificationButton) async {
        let article = press.article
        switch press.action {
        case .request(let verb, let request):
            notifier.show(await send(verb, article, request), about: article)
        case .compare:
            let failure = await runCommand("compare", "--", article)
            notifier.show(
                failure ?? "merge the two texts in LibreOffice, and save the result as the article",
                about: article, with: [failure == nil ? .resolving(article) : press])
        case .resolve:
            guard let failure = await runCommand("conflicts", "--resolved=" + article) else {
                return
            }
            notifier.show(failure, about: article)
        }
    }

    private func send(_ verb: LockRequest.Verb, _ article: String, _ request: LockRequest) async
        -> String
    {
        do {
            return try await DaemonClient(socketPath: home.socket).perform(verb, article, request)
                .text
        } catch .api(_, let error) where error.error == .noSession {
            return "this notification is out of date; open the file again"
        } catch {
            return error.description
        }
    }

    /// Runs `byline`, and returns its error. The daemon itself never opens an editor's files.
    private func runCommand(_ name: String, _ arguments: String...) async -> String? {
        let daemon =
            (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")) ?? ""
        var command = [FilePath(daemon).removingLastComponent().appending("byline").string, name]
        command += (home.named == nil ? [] : ["--home", home.state]) + arguments
        if ProcessInfo.processInfo.environment["SYSTEMD_EXEC_PID"] == "\(getpid())" {
            // LibreOffice must not share this service's sandbox, nor end with it.
            command =
                [
                    "/usr/bin/systemd-run", "--user", "--quiet", "--collect", "--pipe",
                    "--property=KillMode=process",
                ]
                + command.map { $0.replacing("$", with: "$$") }
        }
        do {
            let result = try await Subprocess.run(
                .path(FilePath(command[0])), arguments: Arguments(Array(command.dropFirst())),
                output: .discarded, error: .bytes(limit: 1 << 16))
            guard !result.terminationStatus.isSuccess else { return nil }
            let line = String(decoding: result.standardError, as: UTF8.self).split(separator: "\n")
                .last
            return String(line?.trimmingPrefix("byline: ") ?? "it has failed; try it in a terminal")
        } catch {
            return "\(command[0]) cannot be started; install Byline again"
        }
    }
}
