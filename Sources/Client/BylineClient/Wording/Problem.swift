/// Why an action on an editor's files has failed.
package struct Problem: Error, Hashable, CustomStringConvertible {
    package enum Code: String, CaseIterable, Sendable {
        case notInFolder, notWatched, folderUnavailable, fileMissing, inUseOnShare
        case outsideFolders, conflictOutsideFolder, notOpenable, cannotOpen
        case noVersion, severalVersions, nothingToCompare, neededByConflict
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

    /// Creates a problem that tells a terminal and the editor the same, each in their own wording.
    package init(_ code: Code, _ subject: String, text: (Wording) -> String) {
        let words = Wording(about: subject)
        self.init(
            code, subject, detail: text(Wording(terminalAbout: subject, now: words.now)),
            forEditor: text(words))
    }

    /// The message for a terminal.
    package var description: String {
        let words = Wording(terminalAbout: subject, now: Timestamp(milliseconds: 0))
        return words.join([fact(words), command ?? advice(words)])
    }

    /// The message for the board and for notifications.
    package var editorText: String {
        let words = Wording(about: subject)
        return forEditor ?? words.join([fact(words), advice(words)])
    }

    private func fact(_ words: Wording) -> String {
        let values = ["path": subject, "detail": detail]
        return switch code {
        case .notInFolder: words.t("{article} is not in a folder, so no versions of it are kept.")
        case .notWatched: words.t("{path} is not one of your folders.", values)
        case .folderUnavailable: words.t("The folder of {article} is unavailable.")
        case .fileMissing: words.t("{article} has no file on this machine.")
        case .inUseOnShare:
            words.t("On this network share, {article} cannot be read while it is in use.")
        case .outsideFolders: words.t("{article} is not a document in one of your folders.")
        case .conflictOutsideFolder: words.t("A version of {article} is outside its folder.")
        case .notOpenable: words.t("Byline does not open this kind of file.")
        case .cannotOpen: words.t("{article} cannot be opened: {detail}.", values)
        case .noVersion: words.t("No version of {article} begins with \"{detail}\".", values)
        case .severalVersions:
            words.t("More than one version of {article} begins with \"{detail}\".", values)
        case .nothingToCompare: words.t("{article} has no conflict and no other kept version.")
        case .neededByConflict:
            words.t("Nothing was deleted, because {article} has an open conflict.")
        case .noConflict: words.t("{article} has no open conflict.")
        case .noSuchText:
            words.t("\"{detail}\" is not a version in the conflict of {article}.", values)
        case .textElsewhere where words.isForTerminal:
            "\(detail) of \(subject) is not on this machine"
        case .textElsewhere: words.t("The other version of {article} is not on this machine.")
        case .unsavedWindow: words.t("You are editing {article} in another window.")
        case .fileChanged: words.t("{article} has changed since you began, so nothing was written.")
        case .modeNeeded:
            words.t("Byline cannot tell whether all editors open the same files in {path}.", values)
        case .nameNeeded: words.t("Colleagues use {folders}.", ["folders": detail])
        case .hasOtherName: words.t("{path} is already the folder {detail}.", values)
        case .replacesFolder where words.isForTerminal: "to add \(subject), Byline must \(detail)"
        case .replacesFolder:
            words.t("To add {path}, Byline must replace one of your folders.", values)
        case .noPython: words.t("Comparing versions needs {path}.", values)
        case .otherVersion: words.t("Byline has been updated.")
        case .notHeld, .pending, .invalid, .failed: words.untranslated(detail)
        }
    }

    /// The next step, if it needs no command.
    private func advice(_ words: Wording) -> String? {
        switch code {
        case .folderUnavailable: words.t("Check the network.")
        case .inUseOnShare: words.t("Try again later.")
        case .notOpenable: words.t("Open it in your file manager.")
        case .textElsewhere: words.t("Wait until it has been synced, or ask its author for a copy.")
        case .neededByConflict: words.t("Resolve the conflict first.")
        case .unsavedWindow: words.t("Save and close it first.")
        case .fileChanged, .noSuchText, .replacesFolder: words.t("Begin again.")
        case .modeNeeded: words.t("Choose how the folder is shared.")
        case .nameNeeded: words.t("Choose one of these names, or a new one.")
        case .hasOtherName: words.t("To rename it, edit the file .byline in it on every machine.")
        case .noPython: words.t("Install the package python3.")
        case .otherVersion: words.t("Log out and in again to restart Byline.")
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
        case .neededByConflict: "resolve it first. `byline conflicts` lists it"
        case .noConflict: "`byline conflicts` lists the articles that have one"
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
