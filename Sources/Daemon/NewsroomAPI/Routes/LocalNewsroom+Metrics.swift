internal import BylineClient
internal import LocalAPI
internal import Newsroom
internal import Node
internal import Storage

extension LocalNewsroom {
    /// The route that serves the daemon's metrics to its own user.
    var metricsRoute: Route {
        .metrics { await runOffLoop { await anonymousMetrics() } }
    }

    /// Returns the metrics. They identify no member and no article.
    public func anonymousMetrics() async -> String {
        let state = await node.read { $0 }
        let counters = await counters(state)
        var metrics = PrometheusText()
        metrics.add(
            "build_info", .gauge, "The daemon's version.", by: "version", [Version.current: 1])
        metrics.add(
            "uptime_seconds", .gauge, "Time since the daemon started.",
            state.node.uptime.milliseconds / 1_000)
        metrics.add(
            "warnings", .gauge, "Warnings that `byline status` shows.",
            await summary(of: state).warnings.count)
        metrics.addConnectivity(of: state)
        metrics.addMembers(of: state)
        metrics.add("locks", .gauge, "Articles that are locked.", state.locking.claims.locks.count)
        metrics.add("event_streams", .gauge, "Programs and pages subscribed to events.", hub.count)
        metrics.add(
            "disk_failing", .gauge, "1 while the daemon cannot write to its disk.",
            state.log.isDiskRefusing ? 1 : 0)
        metrics.add(
            "journal_waiting_changes", .gauge, "Changes that the history has failed to write.",
            journal?.blockedChanges ?? 0)
        metrics.add(counters: counters)
        return metrics.text
    }
}

extension PrometheusText {
    fileprivate mutating func addConnectivity(of state: NewsroomState) {
        let current = Views(state: state).connectivity
        let states = [Connectivity.connected, .alone, .cutOff]
        add(
            "connectivity", .gauge, "1 for the state that this machine is in.", by: "state",
            Dictionary(states.map { ($0.rawValue, $0 == current ? 1 : 0) }) { $1 })
        add("cut_off", .gauge, "1 while this machine is offline.", current == .cutOff ? 1 : 0)
        add("links", .gauge, "Open TCP links to other daemons.", state.peers.linkTable.links.count)
    }

    fileprivate mutating func addMembers(of state: NewsroomState) {
        let members = state.roster.orderedIDs
        let here = state.peers.membersHere
        add("members", .gauge, "Members of the newsroom.", members.count)
        add("members_here", .gauge, "Members that are reachable, including this one.", here.count)
        add(
            "members_cloned", .gauge, "Members whose key runs on two machines.",
            members.count { state.peers.isDuplicated($0) })
        add(
            "members_other_version", .gauge, "Members known to run another version of Byline.",
            members.count { state.log.software(of: $0).map { $0 != Version.current } ?? false })
        guard let voters = state.facts.voters.current?.configuration.voters else { return }
        add("voters", .gauge, "Voters under the policy quorum.", voters.count)
        add("voters_here", .gauge, "Voters that are reachable.", here.intersection(voters).count)
    }
}
