package import BylineClient
internal import LocalAPI
package import Newsroom
package import Replication

/// What the local API tells a program, for the simulator of documents.
package struct ProgramView {
    private let views: Views

    package init(_ state: NewsroomState) { views = Views(state: state) }

    package static func claimID(_ text: String) -> StampID? { StampID(text) }

    package func lock(of article: ArticleID) -> Lock? { views.lock(of: article) }

    package func revisions(of article: ArticleID) -> RevisionList { views.revisions(of: article) }

    package func holder(_ member: MemberID) -> Holder { views.holder(member) }

    package func event(_ announcement: Announcement) -> BylineClient.Event? {
        views.event(announcement)
    }

    /// Returns nil where the API responds with an error.
    package func answer(to command: Command, _ reply: Reply) -> LockAnswer? {
        try? views.answer(to: command, reply)
    }
}
