import BylineClient
import Documents
import Testing

/// Vim moves the document aside when it saves, and may then wait for the disk.
@Suite struct SlowSaveTests {
    private static let old = FileStamp.with(modified: .seconds(1), changed: .seconds(1))
    private static let older = FileStamp.with(modified: .zero, changed: .zero)

    @Test(arguments: [(old, 30), (older, 1), (nil, 1)] as [(FileStamp?, Int)])
    func `only a backup of this text delays the alarm about a missing file, and not for ever`(
        backup: FileStamp?, delay: Int
    ) {
        var document = Document("a.md", .init(.watcher, access: .always))
        var view = ArticleView()
        (view.absence, view.isConnected) = (nil, true)
        view.lock = Lock(
            article: "a.md", state: .held, holder: .me, term: 1, token: 1, claim: "1-bb",
            since: Timestamp(milliseconds: 1), established: true)
        let records = Records(
            lock: view.lock, revisions: RevisionList(last: nil, known: []), arrived: nil)
        var content = FileContent(digest: "0123456789abcdef")
        content.stamp = Self.old
        var program = ProgramSigns(id: 1, .vim)
        program.marker = .own(isDirty: false, documentTime: nil)
        var alarms: [Int] = []
        // The file goes at second 0.
        for second in -3...40 {
            let time = ClockReading(
                monotonic: .seconds(100 + second), wall: .seconds(1_000 + second))
            var scan = Scan(view, FileSigns(second < 0 ? Self.old : nil))
            program.backup = second < 0 ? nil : backup
            scan.programs = [program]
            var effects = document.reduce(.scan(scan), at: time)
            while !effects.isEmpty {
                switch effects.removeFirst() {
                case .read: effects += document.reduce(.read(content), at: time)
                case .send(.lookUp): effects += document.reduce(.lookedUp(records), at: time)
                case .findName: effects += document.reduce(.foundName(nil), at: time)
                case .alert: alarms.append(second)
                default: break
                }
            }
        }
        #expect(alarms == [delay])
    }
}
