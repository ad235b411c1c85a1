internal import BylineClient
internal import NewsroomAPI
internal import Notifications
internal import ServiceLifecycle

/// Performs the requests of the desktop notification buttons that the editor presses, and shows the
/// results.
struct ButtonService: Service {
    let notifier: Notifier
    /// A press becomes an ordinary API request or command for this home.
    let home: HomeLocation
    let newsroom: LocalNewsroom

    func run() async throws {
        await withDiscardingTaskGroup { group in
            group.addTask {
                for await article in notifier.conflicts
                where (try? await proposal(for: article))?.mergeable == true {
                    notifier.offerMerge(of: article)
                }
            }
            // LibreOffice takes a while to start.
            for await press in notifier.presses.cancelOnGracefulShutdown() {
                group.addTask { await perform(press) }
            }
            group.cancelAll()
        }
    }

    /// The part of the report of `byline merge` that the buttons need.
    private struct Proposal: Decodable {
        let text: String
        let mergeable: Bool
        let revision, reason, summary: String?
    }

    private var command: EditorsCommand { EditorsCommand(home: home) }

    private func perform(_ press: NotificationButton) async {
        let article = press.article
        do throws(EditorsCommand.Failure) {
            switch press.action {
            case .request(let verb, let request):
                let text = await send(verb, article, request)
                notifier.show(await newsroom.editorText(text, about: article), about: article)
            case .compare:
                let text = try await proposal(for: article).text
                try await command.run("compare", "--", article, text)
                notifier.show(
                    "decide each difference in LibreOffice, and then press \"Use this text\" there",
                    about: article, with: [.resolving(text, of: article)])
            case .merge: show(try await proposal(for: article), about: article)
            case .accept(let text, let revision):
                try await command.run(
                    "merge", "--yes", "--text=" + text, "--revision=" + revision, "--", article)
                notifier.show(
                    "the texts are merged, and Byline has kept both as they were", about: article)
            case .resolve(let text):
                try await command.run("conflicts", "--resolved=" + article, "--text=" + text)
            }
        } catch {
            let isOver = error.description.contains("has no open conflict")
            let text = isOver ? "this conflict has ended" : error.description
            notifier.show(
                await newsroom.editorText(text, about: article), about: article,
                with: isOver ? [] : [press.action == .compare ? press : .merging(article)])
        }
    }

    private func proposal(for article: String) async throws(EditorsCommand.Failure) -> Proposal {
        try await command.answer("merge", "--json", "--", article)
    }

    private func show(_ proposal: Proposal, about article: String) {
        guard proposal.mergeable, let revision = proposal.revision else {
            return notifier.show(
                "the texts cannot be merged, because \(proposal.reason ?? "of an error")",
                about: article, with: [.comparing(article)])
        }
        notifier.show(
            proposal.summary ?? "the edits do not overlap", about: article,
            with: [.accepting(proposal.text, into: revision, of: article), .comparing(article)])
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
}
