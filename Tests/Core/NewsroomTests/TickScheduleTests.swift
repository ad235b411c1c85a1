import Newsroom
import Testing

@Suite struct TickScheduleTests {
    private var schedule = TickSchedule(at: Moment(milliseconds: 0))
    private let beacon = Action.datagram(
        .beacons([]), from: Endpoint(host: "10.0.0.2", port: 7_947))
    private let claim = Action.datagram(.entries([]), from: Endpoint(host: "10.0.0.2", port: 7_947))

    private mutating func step(
        _ action: Action, at time: Int64, effects: [Effect] = [], beaconDue: Int64 = 99_000
    ) -> TickSchedule.Step? {
        let action = TimedAction(
            at: Time(monotonic: Moment(milliseconds: time), wall: .unknown), action)
        return schedule.advance(after: action, effects, beaconDue: Moment(milliseconds: beaconDue))
    }

    @Test mutating func `a node ticks less often while only beacons come and go`() {
        #expect(step(.tick, at: 5_800) == .setTimer(.milliseconds(200)))
        let own = [Effect.multicast(.beacons([]))]
        #expect(step(.tick, at: 6_200, effects: own) == .setTimer(.milliseconds(500)))
        #expect(step(beacon, at: 6_300) == nil)
        #expect(step(.tick, at: 6_700, effects: [.surveyNetwork]) == .setTimer(.milliseconds(200)))
    }

    @Test mutating func `a command makes an idle node's next tick come sooner`() {
        #expect(step(.tick, at: 7_000) == .setTimer(.milliseconds(500)))
        #expect(step(claim, at: 7_150) == .setTimer(.milliseconds(50)))
        #expect(step(claim, at: 7_190) == nil)
    }

    @Test
    mutating func `a colleague's beacon triggers the periodic tick early if it is almost due`() {
        _ = step(.tick, at: 7_000)
        #expect(step(beacon, at: 7_200) == nil)
        #expect(step(beacon, at: 7_300) == .tick)
    }

    @Test mutating func `an idle node's timer delays its own beacon by at most 250 milliseconds`() {
        #expect(step(.tick, at: 7_000, beaconDue: 7_050) == .setTimer(.milliseconds(250)))
        #expect(step(beacon, at: 7_060, beaconDue: 7_050) == .tick)
    }
}
