import Replication
import Testing

@testable import Newsroom
@testable import NewsroomMembership
@testable import NewsroomValues

@Suite("The keyring") struct KeyringTests {
    private func key(_ generation: UInt32) -> NewsroomKey {
        NewsroomKey(generation: generation, commitment: .zero, secret: .zero)
    }

    private func rotation(_ generation: UInt32) -> KeyRotation {
        KeyRotation(generation: generation, commitment: .zero, removed: .zero, boxes: [])
    }

    @Test("The first key received is used, and after that only the newest rotation's key")
    func onlyTheKeyThatIsCalledForIsUsed() {
        var keyring = Keyring()
        #expect(keyring.install(key(1), after: nil) == true)
        let founded = keyring
        #expect(keyring.install(key(2), after: nil) == false)
        #expect(keyring.install(key(2), after: rotation(3)) == false)
        #expect(keyring == founded)
        #expect(keyring.install(key(3), after: rotation(3)) == true)
        #expect(keyring == Keyring(newsroomKey: key(3)))
    }

    @Test(
        "A new key is requested in this admin's turn, and again if none arrives")
    func aKeyIsOrderedInTurn() {
        var keyring = Keyring(newsroomKey: key(4))
        let start = Moment(milliseconds: 0)
        func order(at moment: Moment) -> UInt32? {
            keyring.requestRotation(after: rotation(2), turn: 1, at: moment)
        }
        #expect(order(at: start) == nil)
        #expect(order(at: start + NewsroomLimits.rotationDelay) == nil, "another admin's turn")
        let turn = start + NewsroomLimits.rotationDelay * 2
        #expect(order(at: turn) == 5, "above the key that is held")
        #expect(order(at: turn + NewsroomLimits.rotationRetry) == nil)
        let retry = turn + NewsroomLimits.rotationRetry + NewsroomLimits.rotationDelay * 2
        #expect(order(at: retry) == 5)
    }

    @Test("A new key is numbered after the last valid rotation, unless that would overflow")
    func generationsEnd() {
        for (counting, next) in [(UInt32(7), UInt32(8)), (.max, nil)] {
            var keyring = Keyring(newsroomKey: key(.max))
            _ = keyring.requestRotation(
                after: rotation(counting), turn: 0, at: Moment(milliseconds: 0))
            let due = Moment(milliseconds: 0) + NewsroomLimits.rotationDelay
            #expect(keyring.requestRotation(after: rotation(counting), turn: 0, at: due) == next)
        }
    }
}
