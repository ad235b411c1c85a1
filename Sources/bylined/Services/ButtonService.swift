internal import BylineClient
internal import Notifications
internal import ServiceLifecycle

/// Performs the requests of the desktop notification buttons that the editor presses, and shows the
/// results.
struct ButtonService: Service {
    let notifier: Notifier
    /// This daemon's own socket. A button press is sent as an ordinary API request.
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
