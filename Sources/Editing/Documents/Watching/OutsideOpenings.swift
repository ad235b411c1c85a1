package import BylineClient

/// Decides when to warn an article's holder that somebody else may have opened it on a share. A new
/// instance is used for each tenure.
package struct OutsideOpenings: Sendable {
    /// The program and user of each marker at the last scan; nil before the first scan.
    private var known: Set<String>?
    /// The first marker that appeared while a guest held the article. It is assumed to be hers.
    private var explained: FolderReport.OpenOutside?

    package init() {}

    /// Records the markers of a scan, and returns an alert if a new one suggests that somebody else
    /// has opened the file.
    ///
    /// - Parameter markers: the file's markers that belong to other users or machines.
    package mutating func alert(about markers: [FolderReport.OpenOutside], isGuest: Bool) -> Alert?
    {
        // Ignore the markers of the first scan: the answer to the claim has already warned of them.
        guard let before = exchange(&known, with: Set(markers.map(\.opener))) else { return nil }
        let new = markers.filter { !before.contains($0.opener) }
        guard isGuest else {
            // Warn only of programs that never run beside Byline, such as Word. Any other marker
            // may be the holder's own, or that of a colleague whom Byline has already warned.
            return new.filter { !before.contains($0.program) }.first {
                EditorProgram(rawValue: $0.program)?.rules.process == .some(.none)
            }
            .map(Alert.openedElsewhere)
        }
        guard let marker = new.last else { return nil }
        // Replace a remembered marker that names no user: Word may not have finished writing it.
        let remembered = explained?.user == nil ? nil : explained
        let own = remembered ?? marker
        explained = own
        let namesAnotherUser = marker.user != nil && marker.user != own.user
        let isAnotherUser = marker.program == own.program && namesAnotherUser
        return markers.count > 1 || isAnotherUser ? .openedElsewhere(marker) : nil
    }
}
