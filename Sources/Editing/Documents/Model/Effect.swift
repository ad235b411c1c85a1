package import BylineClient

/// What the model asks a shell to do. Only ``yield(saves:)`` can change a document.
package enum Effect: Hashable, Sendable {
    /// Answered by ``Observation/read(_:)``. See ``Document/Access/whenIdle`` for `isIdle`.
    case read(isIdle: Bool)
    /// Searches the folder for the file that had this stamp.
    case findName(FileStamp)
    /// Asks whether the file is as git has checked it out, in a folder that only git carries.
    case askGit
    case keep(KeptText, VersionReason)
    /// Stores a save until it is reported; nil removes it.
    case storeSave(Save?)
    /// Stores a save that this process will not report, for the watcher.
    case leaveSave(Save)
    case storeArrival(revision: String)
    /// Stores the base of a program with a marker, or of this process's writer; nil removes it.
    case storeBase(Base?, program: Int? = nil)
    /// Adds texts to the article's open conflict.
    case storeConflict([ConflictText])
    case transfer(Transfer)
    /// Writes a colleague's name into a program's marker, which stops its save.
    case blockSave(program: Int, revision: String, holder: Holder, since: Timestamp)
    case unblockSave(program: Int)
    case openSession
    case send(Request)
    /// Notifies the colleagues' watchers of a change that ignored the lock.
    case broadcast(ChangeNotice)
    case reportActivity
    /// After a rename, moves a manual claim: claims the new article, and releases this one.
    case moveClaim(Lock, to: String)
    case alert(Alert)
    /// Grants or refuses an agent's request to write.
    case permit(Permission)
    /// Answers a window that is about to save.
    case permitSave(refusal: String?)
    /// Asks a window to save its changes or, failing that, to copy them.
    case yield(saves: Bool)
}

/// A request to the daemon that must be answered.
package enum Request: Hashable, Sendable {
    case lookUp
    case check(claim: String, revision: String?)
    case claim(context: JSONValue?, isExplicit: Bool)
    /// Records a save: under the claim that it names, or else under the session's lock.
    case save(Save, remaining: ChangeState?)
    case changes(ChangeState, cannotSave: Bool)
    /// - Parameter releases: also end a claim that would outlast the session.
    case endSession(releases: Bool)
}

/// The text of a new version.
package enum KeptText: Hashable, Sendable {
    /// The file content that an earlier read has copied.
    case content(FileContent)
    /// The text that the program has reported.
    case buffer
}

/// Why a version was kept.
public enum VersionReason: String, Codable, Sendable {
    /// This editor opened or claimed the file in this state.
    case opened
    /// This editor saved it.
    case saved
    /// An overwrite or a deletion replaced it.
    case replaced
    /// It was written while somebody else held the file, or by another program.
    case conflicting
    /// It is the text of an editor program that has not saved it to the file.
    case unsaved
}
