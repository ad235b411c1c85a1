internal import BylineClient
internal import DocumentIO
internal import Documents
internal import JSONRPC

/// The methods for a program that has no text to send, such as LibreOffice.
extension LSPServer {
    func handleWindow(_ call: Call) throws(RPCError) {
        try requireRunning(call)
        let fields = try call.parameters(as: WindowParameters.self)
        switch call.method {
        case "byline/didLoad":
            guard let file = window(at: fields.uri) else { return }
            let base = fields.base.flatMap {
                $0 == "unknown" ? file.runner.storedBase : Base.decoding($0)
            }
            let source =
                base.map(WindowEvent.Source.base) ?? (fields.base == nil ? .file : .unknown)
            file.state = nil
            file.report(
                .window(
                    .loaded(
                        source, isReadOnly: fields.readOnly == true,
                        isModified: fields.modified == true,
                        isViewOnly: fields.viewOnly == true)))
            if fields.detached == true { file.report(.window(.detached)) }
        case "byline/didModify":
            openWindow(at: fields.uri)?.report(.window(.modified(fields.modified != false)))
        case "byline/didSave":
            openWindow(at: fields.uri)?.report(.window(.saved(isWritten: fields.saved != false)))
        case "byline/didSaveAs":
            if fields.oldUri == fields.uri, let file = openWindow(at: fields.uri) {
                return file.report(.window(.saved(isWritten: true)))
            }
            fields.oldUri.flatMap(openWindow)?.report(.closed)
            window(at: fields.uri)?.report(.window(.savedAs))
        default: break
        }
    }

    func advise(onLoading fields: WindowParameters) async -> LoadAdvice? {
        guard let file = window(at: fields.uri) else { return nil }
        let event = Buffer.Event.window(.willLoad(isViewOnly: fields.viewOnly == true))
        file.report(event)
        // A whole pass brings the lock and the last save.
        let passes = file.livePasses
        let end = ContinuousClock.now + LanguageServerLimits.loading
        while file.livePasses <= passes + 1, !isDaemonAway, await awaitPass(before: end) {}
        file.report(event)
        return LoadAdvice(
            readOnly: file.document.shouldBeReadOnly, base: file.document.currentBase.token,
            mayKeepOpen: file.document.setup.access == .always)
    }

    func permission(toSave uri: String) async -> SavePermission? {
        guard let file = openWindow(at: uri) else { return nil }
        file.scan(at: mirror.view)
        file.savePermission = nil
        file.report(.window(.willSave))
        // A pass may be waiting for a daemon that hangs.
        let end = ContinuousClock.now + DocumentLimits.savePermission + DocumentLimits.settle
        repeat {
            if file.savePermission == nil { file.scan(at: mirror.view) }
            if let permission = file.savePermission { return permission }
        } while await awaitPass(before: end)
        return nil
    }

    func keep(_ fields: WindowParameters) throws(RPCError) {
        guard let file = documents[fields.uri], let path = fields.path else {
            throw .invalidParameters("name an open document in `uri`, and its copy in `path`")
        }
        do {
            try file.keep(copyAt: path)
        } catch {
            throw RPCError(
                code: -32_803, "no version of \(file.document.article) is kept: \(error)")
        }
    }

    /// Takes the answer to `byline/yield`, whose id is the document's URI.
    func handleResponse(_ call: Call) {
        guard case .text(let uri)? = call.id else { return }
        openWindow(at: uri)?.report(
            .window(.yielded(call.result(as: YieldAnswer.self)?.result ?? .failed)))
    }

    func publishState(of file: OpenFile, at uri: String) {
        let state = file.isOpen ? WindowState(of: file, view(of: file), at: uri) : nil
        guard exchange(&file.state, with: state) != state, let state else { return }
        connection.notify("byline/state", state)
    }

    private func openWindow(at uri: String) -> OpenFile? {
        documents[uri].flatMap { $0.isOpen && $0.document.isWindow ? $0 : nil }
    }

    private func window(at uri: String) -> OpenFile? {
        guard let file = documents[uri] ?? makeFile(at: uri) else {
            ignored.insert(uri)
            return nil
        }
        ignored.remove(uri)
        // A recovered document has a new process, and the base of the last changed window.
        documents[uri] = file
        file.runner.writer = "window"
        file.yield = { [connection] in
            connection.request("byline/yield", YieldParameters(uri: uri, save: $0), id: .text(uri))
        }
        return file
    }

    /// Asks for a pass, and gives it a moment. Returns false instead if the time is up.
    private func awaitPass(before end: ContinuousClock.Instant) async -> Bool {
        guard .now < end, !Task.isCancelled else { return false }
        wake()
        try? await Task.sleep(for: .milliseconds(5))
        return true
    }
}
