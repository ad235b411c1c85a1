package import BylineClient
package import FileFacts

/// I/O that a ``Document`` asks its caller to perform. Only ``yield(saves:)`` can change the file.
package enum Effect: Hashable, Sendable {
    /// Reads the file; the result arrives as ``Observation/read(_:)``. `isIdle` says that the
    /// editor's program is known not to be saving, so that a read is safe even on SMB.
    case read(isIdle: Bool)
    /// Searches the folder for a file with this metadata, to tell a rename from a deletion.
    case findName(FileMetadata)
    /// Asks whether a checkout or merge wrote the file, in a folder that is synced only by git.
    case askGit
    case keep(KeptText, VersionReason)
    /// Stores a save on disk until the daemon has recorded it; nil removes the stored save.
    case storeSave(Save?)
    /// Stores a save that this process can no longer report, so that the watcher reports it.
    case leaveSave(Save)
    case storeArrival(revision: String)
    /// Stores on disk the base of the program with this id or, without an id, of this process's own
    /// buffer or agent. A nil base removes it.
    case storeBase(Base?, program: Int? = nil)
    /// Stores the base of an unsaved buffer where the program's next language server finds it.
    case leaveBase(Base?)
    /// Holds the article as unsaved for ``DocumentLimits/reloadLease``, in a session that outlives
    /// this process.
    case leaseLock(context: JSONValue)
    /// Ends the session that an earlier process has left with ``leaseLock(context:)``.
    case endLease
    /// Adds texts to the article's open conflict.
    case storeConflict([ConflictText])
    /// Records that this editor may have removed the changes of the text with this revision,
    /// although no recorded save shows that.
    case storeUndoneText(revision: String)
    case transfer(Transfer)
    /// Writes a colleague's name into a program's marker, so that the program refuses to save.
    case blockSave(program: Int, revision: String, holder: Holder, since: Timestamp)
    case unblockSave(program: Int)
    case openSession
    case send(Request)
    /// Notifies the colleagues' watchers of a change that ignored the lock.
    case broadcast(ChangeMessage)
    case reportActivity
    /// After a rename, moves a lasting lock: claims the new article, and releases this one.
    case moveClaim(Lock, to: String)
    case alert(Alert)
    /// Grants or refuses an agent's request to write.
    case permit(Permission)
    /// Allows a window's save, or refuses it with a reason.
    case permitSave(refusal: String?)
    /// Before a hand-over, asks a window to save its changes or, if it cannot, to write a copy.
    case yield(saves: Bool)
}

/// A request to the daemon. The ``Document`` waits until its caller has passed back the result.
package enum Request: Hashable, Sendable {
    case lookUp
    case check(claim: String, revision: String?)
    case claim(context: JSONValue?, isExplicit: Bool, isOpen: Bool = true)
    /// Records a save: under the claim that it names, or else under the session's lock.
    case save(Save, remaining: ChangeState?)
    case changes(ChangeState, cannotSave: Bool)
    /// Ends the document's session with the daemon.
    case endSession
}

package enum KeptText: Hashable, Sendable {
    /// The file content that an earlier read has copied.
    case content(FileContent)
    /// The text that the program has reported.
    case buffer
}

public enum VersionReason: String, Codable, Sendable {
    /// This editor opened or claimed the file in this state.
    case opened
    /// This editor saved the text.
    case saved
    /// The text was overwritten, or its file was deleted.
    case replaced
    /// The text was written while somebody else held the file, or by another program.
    case conflicting
    /// An editor program had this text, but had not saved it to the file.
    case unsaved
    /// The text was saved in this folder, and Byline cannot tell by whom.
    case written
}
