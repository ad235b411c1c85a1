package import LocalAPI

/// A daemon's route that is open to guests. The gateway has no daemon's handlers, so its host names
/// these routes in its arguments.
package struct ForwardedRoute: Sendable {
    let method: Route.Method
    let path: String
    let callers: Route.Callers

    package static func arguments(for routes: [Route]) -> [String] {
        routes.filter { $0.callers.contains(.guest) }.map { "\($0.name) \($0.callers.rawValue)" }
    }

    package init?(argument: String) {
        let words = argument.split(separator: " ").map(String.init)
        guard words.count == 3, let method = Route.Method(rawValue: words[0]),
            let callers = Int(words[2])
        else { return nil }
        self.method = method
        self.callers = Route.Callers(rawValue: callers)
        path = words[1]
    }
}
