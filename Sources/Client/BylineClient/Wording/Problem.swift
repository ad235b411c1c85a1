/// Why an action on an editor's files has failed.
package struct Problem: Error, Hashable, CustomStringConvertible {
    package enum Code: String, CaseIterable, Sendable {
        case notInFolder, notWatched, folderUnavailable, fileMissing, inUseOnShare
        case outsideFolders, conflictOutsideFolder, notOpenable, cannotOpen
        case noVersion, severalVersions, nothingToCompare
        case noConflict, noSuchText, textElsewhere, unsavedWindow, fileChanged
        case modeNeeded, nameNeeded, hasOtherName, replacesFolder, noPython, otherVersion
        // For these, the detail is the whole message.
        case notHeld, pending, invalid, failed
    }

    package let code: Code
    /// The article or the path.
    package let subject: String
    package let detail: String
    /// Replaces ``editorText`` where the detail comes from a source with its own wording.
    private let forEditor: String?

    package init(
        _ code: Code, _ subject: String = "", detail: String = "", forEditor: String? = nil
    ) {
        self.code = code
        self.subject = subject
        self.detail = detail
        self.forEditor = forEditor
    }

    /// The message for a terminal.
    package var description: String { Wording.terminal.join([fact, command ?? advice]) }

    /// The message for the board and for notifications.
    package var editorText: String { forEditor ?? Wording(about: subject).join([fact, advice]) }

    private var fact: String {
        switch code {
        case .notInFolder: "\(subject) is not in a folder, so no versions of it are kept"
        case .notWatched: "\(subject) is not one of your folders"
        case .folderUnavailable: "the folder of \(subject) is unavailable"
        case .fileMissing: "\(subject) has no file on this machine"
        case .inUseOnShare: "on this share, \(subject) cannot be read while it is in use"
        case .outsideFolders: "\(subject) is no document in one of your folders"
        case .conflictOutsideFolder: "a text of \(subject) is outside its folder"
        case .notOpenable: "Byline does not open this kind of file"
        case .cannotOpen: "\(subject) cannot be opened: \(detail)"
        case .noVersion: "no version of \(subject) begins with \"\(detail)\""
        case .severalVersions: "more than one version of \(subject) begins with \"\(detail)\""
        case .nothingToCompare: "\(subject) has no conflict and no other kept version"
        case .noConflict: "\(subject) has no open conflict"
        case .noSuchText: "\"\(detail)\" is no text of the conflict of \(subject)"
        case .textElsewhere: "\(detail) of \(subject) is not on this machine"
        case .unsavedWindow: "you are editing \(subject) in another window"
        case .fileChanged: "\(subject) has changed since you began, so nothing was written"
        case .modeNeeded: "Byline cannot tell whether all editors open the same files in \(subject)"
        case .nameNeeded: "colleagues use \(detail)"
        case .hasOtherName: "\(subject) is already the folder \(detail)"
        case .replacesFolder: "to add \(subject), Byline must \(detail)"
        case .noPython: "comparing texts needs \(subject)"
        case .otherVersion: "Byline has been updated"
        case .notHeld, .pending, .invalid, .failed: detail
        }
    }

    /// The next step, if it needs no command.
    private var advice: String? {
        switch code {
        case .folderUnavailable: "check the network"
        case .inUseOnShare: "try again later"
        case .notOpenable: "open it in your file manager"
        case .textElsewhere: "wait until it has been synced, or ask its author for a copy"
        case .unsavedWindow: "save and close it first"
        case .fileChanged, .noSuchText, .replacesFolder: "begin again"
        case .modeNeeded: "choose how the folder is shared"
        case .nameNeeded: "choose one of these names, or a new one"
        case .hasOtherName: "to rename it, edit its .byline on every machine"
        case .noPython: "install the package python3"
        case .otherVersion: "log out and in again to restart Byline"
        default: nil
        }
    }

    /// The next step at a terminal, if that differs.
    private var command: String? {
        switch code {
        case .notInFolder, .notWatched: "`byline folder list` shows your folders"
        case .folderUnavailable, .fileMissing: "`byline restore` can still write its versions"
        case .noVersion, .severalVersions: "`byline versions` lists them"
        case .nothingToCompare: "name a file to compare it with"
        case .noConflict: "`byline conflicts` lists those that have"
        case .noSuchText: "`byline conflicts` lists them"
        case .replacesFolder: "allow that with --replace"
        case .modeNeeded: "specify --share or --copy"
        case .nameNeeded: "use --name to select one of these folders or to name a new one"
        default: nil
        }
    }
}

extension APIError {
    package init(_ problem: Problem) {
        let code: Code =
            switch problem.code {
            case .outsideFolders, .conflictOutsideFolder, .notOpenable: .forbidden
            case .invalid, .modeNeeded, .nameNeeded, .hasOtherName, .replacesFolder: .badRequest
            default: .failed
            }
        self.init(code, problem.description.withoutControls)
        cause = problem.code.rawValue
        subject = problem.subject.isEmpty ? nil : problem.subject
        editorText = problem.editorText
    }
}
