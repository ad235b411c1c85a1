package import BylineClient

extension Holder {
    /// Whether this is this machine's editor, and not a colleague or a local agent.
    var isThisEditor: Bool { isSelf && agent == nil }
}

/// Builds and reads a claim's context, which describes the holder's program to other processes.
extension Lock {
    /// The context that the language server attaches to a claim for a code editor's buffer.
    static let reporterContext = JSONValue.object([
        "program": .string("byline lsp"), "reports": .bool(true),
    ])

    /// The context that the language server attaches to a claim for a window, as in LibreOffice.
    static let windowContext = JSONValue.object([
        "program": .string("byline lsp"), "reports": .bool(true), "window": .bool(true),
    ])

    /// The context that the folder watcher attaches to its claims.
    static func context(_ program: EditorProgram, revision: String?, hashes: Bool) -> JSONValue {
        .object([
            "program": .string(program.rawValue),
            "openedRevision": revision.map { .string($0) } ?? .null,
            "hashes": .bool(hashes),
        ])
    }

    /// Whether this machine's editor holds the lock, and not a colleague or a local agent.
    package var isEditorsOwn: Bool { holder.isThisEditor }

    /// Whether this machine holds the lock without a session, so that no program reports its saves.
    package var isClaimedByHand: Bool { holder.isSelf && isLasting && context == nil }

    /// Whether the claim outlasts its sessions.
    var isLasting: Bool { lasting == true }
    package var isReserved: Bool { reserved == true }

    /// Whether the folder watcher made the claim, after it found a program's marker.
    var isInferred: Bool { field("hashes") != nil }
    /// Whether the holder's program reports its own changes and saves.
    var isReportedOn: Bool { field("reports") == .bool(true) }

    /// Whether the holder's window may have written a save that it has not reported yet.
    var mayBeSaving: Bool { field("window") == .bool(true) && changes?.state == .unsaved }

    /// Whether the holder's saves have no revision, because that machine cannot read the file.
    var savesWithoutRevision: Bool {
        if field("hashes") == .bool(false) { return true }
        return changes?.state == .saved && changes?.revision == nil
    }

    /// The revision that the holder's program has opened.
    var openedRevision: String? { contextField("openedRevision") }

    func contextField(_ name: String) -> String? {
        if case .string(let text) = field(name) { text } else { nil }
    }

    private func field(_ name: String) -> JSONValue? {
        if case .object(let fields) = context { fields[name] } else { nil }
    }
}
