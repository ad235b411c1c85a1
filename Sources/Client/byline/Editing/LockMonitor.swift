internal import BylineClient
internal import Glibc

/// Monitors the lock of a running command: reports changes, and applies the `--on-loss` and
/// `--on-unverified` actions.
struct LockMonitor: Sendable {
    let lock: Lock
    let options: EditCommand
    let child: ChildProcess
    let client: DaemonClient
    let responder: YieldResponder?
    /// Whether the article is a file in a folder.
    let isFile: Bool

    private var article: String { lock.article }
    private var command: String { options.target.command[0] }

    /// Monitors the lock until it is lost or the task is cancelled.
    func run(hearing news: AsyncStream<SessionUpdate>) async {
        let (yields, yielding) = AsyncStream<Event>.makeStream(bufferingPolicy: .bufferingNewest(1))
        async let responding: Void? = responder?.respond(to: yields)
        await watch(news) { event in
            if responder == nil { printMessage(event.text) } else { yielding.yield(event) }
        }
        yielding.finish()
        await responding
    }

    private func watch(_ news: AsyncStream<SessionUpdate>, onYield: (Event) -> Void) async {
        var isHeld = false
        var isInDoubt = false
        func warnUnverified(_ why: String) {
            guard !isInDoubt else { return }
            isInDoubt = true
            let doesStop = options.onUnverified == .stop
            if doesStop { child.stop() }
            let outcome = doesStop ? ", so \(command) is suspended for now" : ""
            printMessage(
                Wording.terminal.join(["your lock of \(article) is not confirmed\(outcome)", why]))
        }
        func trust() {
            guard isInDoubt else { return }
            isInDoubt = false
            printMessage("your lock of \(article) is confirmed again")
            child.resume()
        }
        for await item in news {
            switch item {
            case .held:
                isHeld = true
                if lock.state == .unverified { warnUnverified(Self.cutOff) }
            case .disconnected(let error):
                warnUnverified(error.description)
            case .event(let event) where event.name == .session:
                if isHeld && event.articles?.contains(article) != true {
                    return await handleLoss(await lossDuringOutageMessage())
                }
                if isHeld { await responder?.markPossiblyUnsaved() }
                if event.unverified?.contains(article) == true {
                    warnUnverified(Self.cutOff)
                } else {
                    trust()
                }
            case .event(let event) where event.article == article:
                switch event.name {
                case .unverified where isHeld: warnUnverified(event.why ?? Self.cutOff)
                case .verified where isHeld: trust()
                case .yield where isHeld: onYield(event)
                case .moved where isHeld && event.goesOn != .nowhere:
                    // The folder watcher claims a file too when the command opens it.
                    if !isFile { printMessage(event.text) }
                case .moved where isHeld: return await handleLoss(event.text)
                case .lost:
                    // Ignore the loss of an earlier claim, which may occur while this one waits.
                    let token = event.notice.flatMap { UInt64($0.prefix { $0 != "-" }) } ?? .max
                    if token >= lock.token { return await handleLoss(event.localText) }
                default: continue
                }
            case .event: continue
            }
        }
    }

    private static let cutOff = "someone else may get it. `byline check` says why"

    private func lossDuringOutageMessage() async -> String {
        let lock = try? await client.lock(of: article)
        let who = lock.map { ". Now " + Phrases.heldBy($0, now: Clock.now()) } ?? ""
        return "you lost \(article): it was released while the daemon was unavailable\(who)"
    }

    private func handleLoss(_ how: String) async {
        printMessage(how)
        switch options.onLoss {
        case .warn:
            printMessage(
                "\(command) is still running. Save your work elsewhere, and not over \(article)")
            child.resume()
        case .term:
            printMessage("terminating \(command)")
            child.send(SIGTERM)
            // The sleep is cancelled if the command exits in time.
            guard (try? await Task.sleep(for: CommandLimits.termination)) != nil else { return }
            child.send(SIGKILL)
        }
    }

    private func printMessage(_ text: String) { Output.error("byline: \(text)") }
}
