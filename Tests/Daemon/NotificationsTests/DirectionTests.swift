import Testing

@testable import Notifications

@Suite struct DirectionTests {
    @Test func `a sentence that begins with a Hebrew name runs from left to right`() {
        #expect(DesktopNotification("שרה took over.", about: nil).body == "\u{200E}שרה took over.")
        #expect(DesktopNotification("Ada took over.", about: nil).body == "Ada took over.")
    }
}
