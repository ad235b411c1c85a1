import Foundation
import Newsroom
import Redux
import Replication
import Testing
import Wire

@testable import Simulator

extension Node {
    /// Expects that replaying this run's recording from JSON reproduces the node's state without
    /// any private key.
    func expectReplay(sourceLocation: SourceLocation = #_sourceLocation) throws {
        let text = try recorded.map { try JSONEncoder().encode($0) }
        let run = try RecordedRun(text, in: ClusterLog.format) {
            try JSONDecoder().decode(RecordLine<TimedAction, KeyUse>.self, from: $0)
        }
        let first = run.steps[0].action
        guard case .started(let boot) = first.action else {
            Issue.record("it does not begin with a start", sourceLocation: sourceLocation)
            return
        }
        let key = RecordedKey()
        let signer = Signer(replaying: key, member: boot.member, newsroom: boot.newsroom)
        let reducer = NewsroomReducer(signing: signer)
        var replayed = NewsroomState(member: boot.member, newsroom: boot.newsroom, at: first.time)
        for step in run.steps {
            try key.replay(step.given) { _ = reducer.reduce(&replayed, step.action) }
        }
        #expect(replayed.log.digest(hash: signer.hash) == digest, sourceLocation: sourceLocation)
        // The newsroom key's secret is never recorded.
        let others = Inspection.changes(from: state, to: replayed).filter {
            !$0.path.contains(".secret")
        }
        #expect(others.isEmpty, sourceLocation: sourceLocation)
    }
}
