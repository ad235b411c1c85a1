internal import BylineClient
internal import Synchronization

/// The members and locks that events have described since the last refresh.
///
/// An event shows them at one moment, such as a member who is back but has not named her folders
/// yet. If that passes before the next refresh, comparing two states finds nothing to correct.
final class Mentions: Sendable {
    private let noted = Mutex((members: Set<String>(), articles: Set<String>()))

    func record(_ event: Event) {
        noted.withLock { noted in
            for member in event.presence ?? [] { noted.members.insert(member.member) }
            if let lock = event.lock { noted.articles.insert(lock.article) }
        }
    }

    func take() -> (members: Set<String>, articles: Set<String>) {
        noted.withLock { exchange(&$0, with: ([], [])) }
    }
}
