public import BylineClient
internal import DocumentIO
internal import Documents
internal import FileFacts
public import FolderIdentity
internal import SystemAccess

/// Claims a file for an agent that is about to edit it. The claim has a lease, because no process
/// stays behind to hold it.
///
/// Calls with the same `session_id` and `--agent` belong to one agent. A claim passes between an
/// agent and its sub-agents (`agent_id`), but not from one sub-agent to another. The MCP server and
/// the guard recognize each other's claims if one process has started both, and `--agent` does not
/// name them differently.
public struct FileGuard: Sendable {
    private let client: DaemonClient
    private let home: HomeLocation
    private let agent: AgentIdentity
    private let session: String
    /// For a sub-agent, the session of its conversation's main agent.
    private let mainSession: String?

    /// Creates a guard. Calls in one conversation continue each other's claims. Without one, calls
    /// with the same name or from the same process do.
    ///
    /// - Parameter name: the agent's name; nil to use that of the calling process.
    public init(client: DaemonClient, home: HomeLocation, agent name: String?, hook: HookInput?) {
        self.home = home
        let conversation = hook?.conversation
        self.client = client
        agent = AgentIdentity(name: name, isHook: conversation != nil)
        // A resumed conversation has a new process.
        let unnamed = conversation == nil ? "process " + agent.claims.process : ""
        let seed = "byline guard\n\(name.map { "agent " + $0 } ?? unnamed)\n\(conversation ?? "")"
        session = (seed + (hook?.subagent.map { "\n" + $0 } ?? "")).shortHash
        mainSession = hook?.subagent.map { _ in seed.shortHash }
    }

    /// Claims files, or renews their claims. After a refusal, none of the new claims remains.
    ///
    /// - Returns: why the agent must not edit the files; nil if it may.
    public func claim(
        _ files: [FolderFile], for lease: Duration
    ) async throws(ClientError) -> String? {
        var claimed: [String] = []
        for file in files {
            let lock = try await client.lock(of: file.article)
            if let refusal = try await claim(file, from: lock, for: lease) {
                for article in claimed { try await client.release(article, in: session) }
                return refusal
            }
            if lock?.guardSession != session { claimed.append(file.article) }
        }
        return nil
    }

    /// Releases the claims of this conversation and of its sub-agents.
    public func releaseAll() async throws(ClientError) {
        for lock in try await client.locks() where lock.holder.isSelf {
            guard let owner = lock.guardSession, owner == session || lock.mainSession == session
            else { continue }
            try await client.release(lock.article, in: owner)
        }
    }

    private func claim(
        _ file: FolderFile, from current: Lock?, for lease: Duration
    ) async throws(ClientError) -> String? {
        let article = file.article
        var lock = current
        let step = agent.claims.guardStep(at: lock, session: session, mainSession: mainSession)
        if case .replace(let other) = step {
            try await client.release(article, in: other)
        }
        if step != .share {
            var opening = SessionRequest(session: session, agent: agent.name())
            opening.exclusive = true
            let events = try await client.session(with: opening)
            defer { withExtendedLifetime(events) {} }
            let request = LockRequest {
                $0.session = session
                $0.lease = Int(lease.components.seconds)
                $0.context = agent.claims.context(
                    .guard, session: session, mainSession: mainSession)
            }
            let answer = try await client.claimAndSettle(article, request)
            guard answer.outcome == .held else {
                if answer.outcome == .pending { try await client.release(article, in: session) }
                return Self.refusal(answer, of: article)
            }
            lock = answer.lock
        }
        if let lock, let person = try await client.grantRequest(for: lock) {
            return "\(person.plainName) asked for \(article) and holds it now; do not edit it"
        }
        let event = WriterEvent.hookAsks(claim: lock?.claim ?? "")
        let permission = try await CommandDocument(
            file, home: home, client: client, agent: agent.claims.process
        ).observe(event)
        if permission?.endsClaim(of: .guard) == true {
            try await client.release(article, in: session)
        }
        switch permission ?? .unconfirmed(.unverified) {
        case .granted: return nil
        case .lacks(let save):
            return
                "\(save.by.plainName) saved a newer version of \(article), which "
                + "\(save.absence); do not edit it until it has been synced"
        case .openOutside(let outside):
            return
                "\(article) may be open outside Byline, in \(outside.program); do not edit it, and "
                + "ask the user to have it closed, or to delete the lock file that a crash has left"
        case .changed: return "\(article) has changed; read it again before you edit it"
        case .unconfirmed(let outcome):
            return "the lock on \(article) cannot be confirmed (\(outcome.rawValue)); do not edit "
                + "it now, and ask the user to run `byline why \(article.quotedForShell)`"
        }
    }

    /// The agent reads this as an instruction, so it has no title or note of a colleague.
    private static func refusal(_ answer: LockAnswer, of article: String) -> String {
        let next = "do not edit it; work on something else, or try again later"
        if answer.outcome == .pending {
            return
                "a majority of the newsroom has not acknowledged the claim of \(article); \(next)"
        }
        guard let lock = answer.lock else {
            let member = answer.next?.plainName ?? "another program"
            return "\(article) goes to \(member) next; \(next)"
        }
        let holder =
            lock.holder.isSelf
            ? lock.holder.agent.map { "the agent \($0) on this machine" }
                ?? "the user of this machine"
            : lock.holder.plainName
        let verb = lock.reserved == true ? "reserved" : "held"
        return "\(article) is \(verb) by \(holder) since \(lock.since.minute(now: .now)); \(next)"
    }
}

extension Holder {
    /// The member's names, without the name of its agent, which is free text.
    fileprivate var plainName: String {
        (agent == nil ? "" : "an agent of ") + "\(editor) on \(device)"
    }
}
