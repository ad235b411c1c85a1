internal import BylineClient
internal import DocumentIO
internal import Documents
internal import FoundationEssentials

/// The parameters of every `byline/` message from a client.
struct WindowParameters: Decodable {
    let uri: String
    let oldUri: String?
    let base: String?
    let path: String?
    let readOnly: Bool?
    let viewOnly: Bool?
    let modified: Bool?
    let detached: Bool?
    let saved: Bool?
}

struct LoadAdvice: Encodable {
    let readOnly: Bool
    let base: String
    let mayKeepOpen: Bool
}

struct SavePermission: Encodable {
    let allowed: Bool
    let message: String?
}

struct YieldParameters: Encodable {
    let uri: String
    let save: Bool
}

struct YieldAnswer: Decodable {
    let result: YieldResult
}

/// The parameters of `byline/state`.
struct WindowState: Encodable, Hashable {
    struct Bar: Encodable, Hashable {
        let code: LockView.Code
        let severity: Severity
        let message: String
        let actions: [ActionCommand]
    }

    let uri: String
    let base: String?
    let mode: String
    let reload: Bool
    let detach: Bool
    let saveRefusal: String?
    let holder: Holder?
    let since: Timestamp?
    let note: String?
    let askers: [Holder]
    let bars: [Bar]
    let language: String
    /// Only for a buffer: a few words for a status bar, and all that the editor can choose now.
    var summary: String?
    var actions: [ActionCommand]?

    init(of file: OpenFile, _ view: LockView, at uri: String) {
        let document = file.document
        detach = !file.isCopy && document.isInColleaguesWay
        saveRefusal = view.saveRefusal
        self.uri = uri
        base = document.buffer?.base.token
        let isReadOnly = document.isWindow ? document.shouldBeReadOnly : view.isHeldByColleague
        mode = isReadOnly ? "readOnly" : "editable"
        reload = document.shouldReload
        holder = view.lock?.holder
        since = view.lock?.since
        note = view.lock?.note
        askers = view.askers
        language = view.language
        let copy = ActionCommand(
            title: view.words.t("Save a copy"), command: "byline.saveCopy", arguments: [uri])
        bars = view.bars.map { bar in
            Bar(
                code: bar.code, severity: bar.severity, message: bar.text,
                actions: bar.actions.map { ActionCommand($0, on: uri) }
                    + (bar.offersCopy ? [copy] : []))
        }
        guard !document.isWindow else { return }
        let words = file.runner.services.wording(document.article)
        summary = view.isUnprotected ? words.t("Not protected") : words.summary(of: view.lock)
        let title = file.isDirty ? words.t("Release without saving") : words.t("Release")
        let release = ActionCommand(
            title: title, command: LockAction.release.rawValue, arguments: [uri])
        let mayRelease = view.lock?.isEditorsOwn == true && !view.isUnprotected
        actions = bars.flatMap(\.actions) + (mayRelease ? [release] : [])
    }
}

extension Base {
    /// The form in which a client keeps it.
    var token: String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        return (try? encoder.encode(self))?.base64EncodedString() ?? ""
    }

    static func decoding(_ token: String) -> Base? {
        Data(base64Encoded: token).flatMap { try? JSONDecoder().decode(Base.self, from: $0) }
    }
}
