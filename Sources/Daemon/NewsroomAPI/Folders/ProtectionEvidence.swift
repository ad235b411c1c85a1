internal import BylineClient

/// The facts that decide whether the board, `byline status` and the doctor show green.
struct ProtectionEvidence {
    /// The warnings under which colleagues still learn of an open article. A folder's problems are
    /// judged by its state instead.
    private static let harmless: Set<WarningCode> = [
        .adminsMissing, .boardUnavailable, .clockSkew, .deviceOffered, .folderProblem,
        .gatewayUnavailable, .historyFailing, .historyUnavailable, .hookProblem, .interfaceMissing,
        .interfacesUnused, .inviteOverused, .metricsUnavailable, .moveAnnounced, .notVoter,
        .pendingClaim, .undiscoverable, .unsupportedMember, .unusualPort, .removalLapsed,
        .withdrawalLapsed,
    ]

    var isConnectedOrAlone: Bool
    var warnings: [DaemonWarning] = []
    /// The watcher's reports.
    var folders: [FolderReport] = []
    /// The folders that colleagues announce, and that the editor has not declined.
    var expectedFolders: Set<String> = []

    var verdict: Protection {
        let harmful = warnings.filter { !Self.harmless.contains($0.code) }
        // A removed machine is also cut off, and only joining again helps.
        if let warning = harmful.first(where: { $0.code == .excluded }) ?? harmful.first {
            return Protection(
                .unprotected, code: warning.code, text: warning.text,
                editorText: warning.editorText ?? Wording.editor.t("Byline has a problem."))
        }
        guard isConnectedOrAlone else {
            return Protection(
                .checking, text: "looking for colleagues",
                editorText: Wording.editor.t("Looking for colleagues…"))
        }
        let promise = { (words: Wording) in
            words.t("Your colleagues will know which articles you edit.")
        }
        return faultyFolder ?? missingFolder
            ?? Protection(.protected, text: promise(.terminal), editorText: promise(.editor))
    }

    private var faultyFolder: Protection? {
        // `state` is optional in `POST /v1/folders`.
        let faulty = folders.filter {
            $0.state == nil ? !$0.warnings.isEmpty : $0.state != .watched
        }
        guard let folder = faulty.first(where: { $0.state == .unavailable }) ?? faulty.first else {
            return nil
        }
        var code: WarningCode = folder.state == .unavailable ? .folderUnavailable : .folderProblem
        if folder.unnamed == true { code = .folderUnnamed }
        return unprotected(
            code, folder.name, at: folder.path,
            text: folder.warnings.first ?? "\(folder.path) is not protected; run `byline doctor`")
    }

    private var missingFolder: Protection? {
        expectedFolders.subtracting(folders.map(\.name)).min().map { name in
            unprotected(
                .folderMissing, name, at: nil,
                text: "colleagues use the folder \(name), which this machine lacks; add it with "
                    + "`byline folder add`, or run `byline folder decline` if it is not needed")
        }
    }

    private func unprotected(_ code: WarningCode, _ folder: String, at path: String?, text: String)
        -> Protection
    {
        Protection(
            .unprotected, code: code, folder: folder.isEmpty ? nil : folder, path: path, text: text,
            editorText: Wording(about: folder).text(of: code, about: nil) ?? "")
    }
}
