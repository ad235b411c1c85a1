internal import BylineClient
internal import Notifications
internal import ServiceLifecycle

/// Carries out the buttons that the editor presses on desktop notifications, and shows the result.
struct ButtonService: Service {
    let notifier: Notifier
    /// This daemon's own socket: a button is an ordinary request.
    let socket: String

    func run() async throws {
        let client = DaemonClient(socketPath: socket)
        for await press in notifier.presses.cancelOnGracefulShutdown() {
            let article = press.article
            let result: String
            do {
                result = try await client.perform(press.verb, article, press.request).text
            } catch .api(_, let error) where error.error == .noSession {
                result = "this notification is out of date; open the file again"
            } catch {
                result = error.description
            }
            notifier.show(result, about: article)
        }
    }
}
