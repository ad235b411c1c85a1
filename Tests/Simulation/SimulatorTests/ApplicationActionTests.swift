import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

@Suite(.long) struct ApplicationActionTests {
    private let type: Text

    init() throws {
        type = try Text("chat/said", limit: NewsroomLimits.actionTypeBytes)
    }

    /// Returns a numbered payload, so that the order of delivery is easy to compare.
    private func payload(_ number: Int) -> [UInt8] {
        [UInt8(truncatingIfNeeded: number >> 8), UInt8(truncatingIfNeeded: number)]
    }

    private func emit(_ numbers: some Sequence<Int>, _ cluster: Cluster, by index: Int) {
        for number in numbers { cluster[index].emit(type, payload(number)) }
    }

    /// Returns the numbers of an author's actions that a node's subscribers received.
    private func told(_ cluster: Cluster, _ index: Int, by author: Int) -> [Int] {
        cluster[index].actions.filter { $0.id.member == cluster[author].member }.map {
            Int($0.payload[0]) << 8 | Int($0.payload[1])
        }
    }

    @Test func `every member receives every action once, in its author's order`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        for number in 0..<20 {
            emit([number], cluster, by: number % 2)
            cluster.run(.milliseconds(Int64(number % 3)))
        }
        cluster.run(.seconds(1))
        for node in cluster.nodes {
            #expect(told(cluster, node.index, by: 0) == Array(stride(from: 0, to: 20, by: 2)))
            #expect(told(cluster, node.index, by: 1) == Array(stride(from: 1, to: 20, by: 2)))
        }
        let first = try #require(
            cluster[2].actions.first { $0.id.member == cluster[0].member })
        #expect(first.type == type && first.emitted > .unknown)
        #expect(cluster[0].replies.first == .emitted(first.id))
        cluster.run(.seconds(30))
        #expect(cluster.nodes.allSatisfy { $0.actions.count == 20 })
        #expect(Set(cluster.nodes.map(\.digest)).count == 1)
        cluster.settle()
    }

    @Test func `an action that is too large for a datagram still arrives at once`() {
        let cluster = Cluster(3)
        cluster.run(.seconds(3))
        cluster[0].emit(type, Array(repeating: 7, count: 4_096))
        cluster.run(.milliseconds(50))
        #expect(cluster.nodes.allSatisfy { $0.actions.count == 1 })
    }

    @Test func `actions arrive once and in order despite lost or reordered multicast`() throws {
        for isMulticastOn in [true, false] {
            let cluster = Cluster(4, seed: 3)
            cluster.rates.isMulticastOn = isMulticastOn
            cluster.rates.loss = 500
            cluster.rates.duplication = 200
            cluster.rates.jitter = .milliseconds(400)
            cluster.run(.seconds(5))
            for number in 0..<40 {
                emit([number], cluster, by: 1)
                cluster.run(.milliseconds(30))
            }
            cluster.run(.seconds(10))
            for node in cluster.nodes {
                #expect(told(cluster, node.index, by: 1) == Array(0..<40))
            }
            cluster.settle()
        }
    }

    @Test func `a member that was off receives the actions that it missed, once`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        emit(0..<3, cluster, by: 0)
        cluster.run(.seconds(1))
        cluster.crash(2)
        emit(3..<6, cluster, by: 0)
        cluster.run(.seconds(20))
        cluster.start(2)
        cluster.run(.seconds(5))
        #expect(told(cluster, 2, by: 0) == Array(0..<6))
        cluster.crash(2)
        cluster.start(2)
        cluster.run(.seconds(5))
        #expect(told(cluster, 2, by: 0) == Array(0..<6), "once, even across a restart")
        cluster.settle()
    }

    @Test func `an author's restart neither repeats nor loses an action`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        emit(0..<4, cluster, by: 0)
        cluster.run(.seconds(1))
        cluster.crash(2)
        cluster.crash(0)
        cluster.start(0)
        emit(4..<6, cluster, by: 0)
        cluster.run(.seconds(3))
        #expect(told(cluster, 0, by: 0) == Array(0..<6))
        #expect(told(cluster, 1, by: 0) == Array(0..<6))
        cluster.crash(1)
        cluster.start(2)
        cluster.run(.seconds(5))
        #expect(told(cluster, 2, by: 0) == Array(0..<6), "with its author's window alone")
        cluster.settle()
    }

    @Test func `an action is on its author's disk before anybody receives it`() throws {
        let cluster = Cluster(2)
        cluster.run(.seconds(2))
        cluster.setDiskDelay(.milliseconds(500))
        emit([1], cluster, by: 0)
        cluster.run(.milliseconds(400))
        #expect(cluster[0].replies.isEmpty)
        #expect(cluster.nodes.allSatisfy { $0.actions.isEmpty })
        cluster.crash(0)
        cluster.start(0)
        cluster.run(.seconds(5))
        #expect(cluster.nodes.allSatisfy { $0.actions.isEmpty })
        emit([2], cluster, by: 0)
        cluster.run(.milliseconds(700))
        #expect(cluster[0].replies.count == 1)
        cluster.crash(0)
        cluster.start(0)
        cluster.run(.seconds(5))
        #expect(told(cluster, 0, by: 0) == [2])
        #expect(told(cluster, 1, by: 0) == [2])
        cluster.settle()
    }

    @Test func `a newcomer receives the recent actions from before it joined`() throws {
        let cluster = Cluster(3, knowing: 2)
        cluster.run(.seconds(2))
        emit(0..<5, cluster, by: 1)
        cluster.run(.seconds(1))
        cluster.start(2)
        cluster.run(.seconds(10))
        #expect(told(cluster, 2, by: 1) == Array(0..<5))
        cluster.settle()
    }

    @Test func `both sides of a partition receive all actions after it heals`() throws {
        let cluster = Cluster(4)
        cluster.run(.seconds(2))
        cluster.partition([0, 1], [2, 3])
        for number in 0..<6 {
            emit([number], cluster, by: 0)
            emit([number], cluster, by: 2)
            cluster.run(.seconds(2))
        }
        #expect(told(cluster, 1, by: 0) == Array(0..<6))
        #expect(told(cluster, 1, by: 2) == [])
        cluster.heal()
        cluster.run(.seconds(10))
        for node in cluster.nodes {
            #expect(told(cluster, node.index, by: 0) == Array(0..<6))
            #expect(told(cluster, node.index, by: 2) == Array(0..<6))
        }
        cluster.settle()
    }

    @Test func `a member that missed more actions than are retained receives the newest`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        emit(0..<10, cluster, by: 0)
        cluster.run(.seconds(1))
        cluster.crash(2)
        let count = 10 + NewsroomLimits.actionWindow + 100
        for start in stride(from: 10, to: count, by: 50) {
            emit(start..<start + 50, cluster, by: 0)
            cluster.run(.milliseconds(400))
        }
        #expect(told(cluster, 1, by: 0) == Array(0..<count))
        let kept = cluster[1].state.log.replica.namespaces[cluster[0].member]?.current?.count ?? 0
        #expect(kept == NewsroomLimits.actionWindow + 1, "the window, and the presence")
        cluster.start(2)
        cluster.run(.seconds(5))
        let window = Array(count - NewsroomLimits.actionWindow..<count)
        #expect(told(cluster, 2, by: 0) == Array(0..<10) + window)
        cluster.crash(0)
        cluster.start(0)
        cluster.run(.seconds(5))
        #expect(cluster[0].state.log.version.number == UInt64(window.count) + 1)
        for index in [0, 1] { #expect(cluster[index].actions.count == count) }
        #expect(Set(cluster.nodes.map(\.digest)).count == 1)
        cluster.settle()
    }

    /// Returns the numbers of the actions that a new page gets.
    private func window(_ cluster: Cluster, _ index: Int) -> [Int] {
        cluster[index].state.log.deliveredActions.map {
            Int($0.payload[0]) << 8 | Int($0.payload[1])
        }
    }

    @Test(arguments: [(16, [0, 1]), (64, [])] as [(Int64, [Int])])
    func `a restart gives everybody the last day's actions, and no older ones`(
        hours: Int64, expected: [Int]
    ) {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster.stop(2)
        cluster.run(.seconds(1))
        for index in [0, 1] {
            emit([index], cluster, by: index)
            cluster.run(.seconds(2))
        }
        [0, 1].forEach(cluster.stop)
        cluster.run(.seconds(1))
        cluster.leap(.seconds(hours * 3_600))
        for index in [0, 2, 1] {
            cluster.start(index)
            cluster.run(.seconds(5))
            #expect(window(cluster, index) == expected)
        }
        #expect(cluster[2].actions.count == expected.count, "also on an open stream")
        cluster.settle()
    }

    @Test(arguments: [-2, 2] as [Int64])
    func `an action lasts a day although its author's clock is wrong`(days: Int64) {
        let cluster = Cluster(2)
        cluster.setWallClock(of: 0, by: .days(days))
        cluster.run(.seconds(5))
        emit([7], cluster, by: 0)
        cluster.run(.seconds(2))
        #expect(told(cluster, 1, by: 0) == [7])
        for (hours, expected) in [(0, [7]), (23, [7]), (2, [])] as [(Int64, [Int])] {
            cluster.stop(1)
            cluster.run(.seconds(1))
            cluster.leap(.seconds(hours * 3_600))
            cluster.start(1)
            cluster.run(.seconds(5))
            #expect(window(cluster, 1) == expected)
        }
    }

    @Test func `a start does not renew the action of an absent author whose clock is ahead`() {
        let cluster = Cluster(2)
        cluster.setWallClock(of: 0, by: .days(3))
        cluster.run(.seconds(5))
        emit([7], cluster, by: 0)
        cluster.run(.seconds(2))
        [0, 1].forEach(cluster.stop)
        cluster.run(.seconds(1))
        cluster.leap(.seconds(25 * 3_600))
        cluster.start(1)
        cluster.run(.seconds(5))
        #expect(window(cluster, 1) == [])
    }

    @Test func `an author deletes its actions after a day`() throws {
        let cluster = Cluster(3, knowing: 2)
        cluster.run(.seconds(2))
        emit(0..<3, cluster, by: 0)
        cluster.leap(.seconds(3_600))
        cluster.run(.seconds(5))
        emit(3..<5, cluster, by: 0)
        cluster.run(.seconds(1))
        cluster.crash(0)
        cluster.leap(.seconds(3_600))
        cluster.start(0)
        // An action's age counts from when it was emitted, across the restart.
        cluster.leap(NewsroomLimits.actionAge + .milliseconds(-5_400_000))
        cluster.run(.seconds(5))
        cluster.start(2)
        cluster.run(.seconds(10))
        #expect(told(cluster, 2, by: 0) == [3, 4])
        #expect(told(cluster, 1, by: 0) == Array(0..<5))
        let kept = cluster[0].disk.boot(member: cluster[0].member, newsroom: cluster[0].newsroom)
        #expect(kept.ownActions.count == 2)
        #expect(Set(cluster.nodes.map(\.digest)).count == 1)
        cluster.settle()
    }

    @Test func `after all retained actions expire, a newcomer receives only new ones`() throws {
        let cluster = Cluster(3, knowing: 2)
        cluster.run(.seconds(2))
        let count = NewsroomLimits.actionWindow + 50
        // Emit one full window and then more. A burst may evict the oldest actions.
        emit(0..<count / 2, cluster, by: 0)
        cluster.run(.seconds(3))
        emit(count / 2..<count, cluster, by: 0)
        cluster.run(.seconds(3))
        cluster.leap(NewsroomLimits.actionAge)
        emit(count..<count + 2, cluster, by: 0)
        cluster.run(.seconds(20))
        cluster.start(2)
        cluster.run(.seconds(10))
        #expect(told(cluster, 1, by: 0) == Array(0..<count + 2))
        #expect(told(cluster, 2, by: 0) == [count, count + 1])
        cluster.crash(0)
        cluster.start(0)
        cluster.run(.seconds(5))
        #expect(cluster[0].state.log.version == Version(3), "the presence and what is left")
        #expect(Set(cluster.nodes.map(\.digest)).count == 1)
        cluster.settle()
    }

    @Test func `recent actions survive the collection of tombstones`() throws {
        let cluster = Cluster(2, knowing: 1)
        let articles = try ["a", "b"].map { try ArticleID($0) }
        cluster.run(.seconds(2))
        for article in articles {
            cluster[0].claim(article)
            cluster[0].release(article)
        }
        cluster.run(.seconds(1))
        cluster.leap(NewsroomLimits.horizon + .milliseconds(-10_000))
        emit(0..<5, cluster, by: 0)
        cluster.run(.seconds(20))
        let floor = cluster[0].state.log.replica.namespaces[cluster[0].member]?.current?.floor
        #expect((floor ?? .zero) > .zero)
        cluster.start(1)
        cluster.run(.seconds(10))
        #expect(told(cluster, 1, by: 0) == Array(0..<5))
        emit(5..<8, cluster, by: 0)
        cluster.run(.seconds(2))
        for index in [0, 1] { #expect(told(cluster, index, by: 0) == Array(0..<8)) }
        #expect(cluster[0].digest == cluster[1].digest)
        cluster.settle()
    }
}

extension Span {
    fileprivate static func + (left: Span, right: Span) -> Span {
        .milliseconds(left.milliseconds + right.milliseconds)
    }
}
