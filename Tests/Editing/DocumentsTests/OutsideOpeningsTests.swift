import BylineClient
import Documents
import Testing

@Suite struct OutsideOpeningsTests {
    /// Each look lists the users of its markers. Lee uses LibreOffice, and the others Word.
    @Test(
        arguments: [
            (true, [[], ["Mia"], [], ["Mia"]], 0), (true, [["Jo"], [], ["Mia"]], 0),
            (true, [[], ["Mia"], ["Mia", "Lee"], ["Mia", "Lee"]], 1),
            (true, [[], ["Mia"], [], ["Jo"]], 1),
            (false, [[], ["Jo"], ["Jo"]], 1), (false, [["Jo"], ["Jo"]], 0),
            (false, [[], ["Lee"]], 0),
            (true, [[], [""], ["Mia"], [""]], 0), (false, [[], [""], ["Jo"]], 1),
        ] as [(Bool, [[String]], Int)])
    func `the holder is alerted only of a new marker that cannot be her own`(
        isGuest: Bool, looks: [[String]], count: Int
    ) {
        var openings = OutsideOpenings()
        let alerts = looks.compactMap { users in
            let markers = users.map {
                FolderReport.OpenOutside(
                    article: "a", program: $0 == "Lee" ? "LibreOffice" : "Microsoft Office",
                    user: $0.isEmpty ? nil : $0)
            }
            return openings.alert(about: markers, isGuest: isGuest)
        }
        #expect(alerts.count == count)
    }
}
