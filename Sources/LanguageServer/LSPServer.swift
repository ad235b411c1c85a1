public import BylineClient
internal import Folders
internal import FoundationEssentials
public import JSONRPC

/// A language server that claims the documents an editor changes, and shows colleagues' locks as
/// diagnostics. It is a client of the daemon.
///
/// Messages only change its state. Passes, one at a time, then bring the daemon and the diagnostics
/// in line with that state, so a slow daemon never delays the editor.
public actor LSPServer {
    private enum Phase { case new, running, shutDown }

    let connection: Connection
    let home: HomeLocation
    let client: DaemonClient
    /// By URI. Files outside a folder are not listed.
    var documents: [String: Document] = [:]
    var newsroom = DaemonState()
    var viewing = ViewingState()
    nonisolated let wake: @Sendable () -> Void
    private let wakes: AsyncStream<Void>
    private var phase = Phase.new
    private var ignored: Set<String> = []
    private var editor: LocalProcess?

    /// Creates a server for the daemon of a home.
    public init(connection: Connection, home: HomeLocation) {
        (self.connection, self.home) = (connection, home)
        client = DaemonClient(socketPath: home.socket)
        let (wakes, waker) = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
        (self.wakes, wake) = (wakes, { waker.yield() })
    }

    /// Serves until the editor exits or dies, or the task is cancelled, and then releases its
    /// locks.
    ///
    /// - Returns: whether the editor has shut the server down in order.
    public func run() async -> Bool {
        await withTaskGroup { group in
            group.addTask { await self.serve() }
            group.addTask { await self.reconcile() }
            group.addTask { await self.followNewsroom() }
            group.addTask { await self.pollUntilEditorDies() }
            await group.next()
            group.cancelAll()
        }
        for document in documents.values where document.closed == nil {
            keepUnsavedText(of: document)
        }
        // An editor that shuts down has saved or discarded its changes. A dead one has not.
        await finish(hasDiscardedChanges: phase == .shutDown)
        connection.flush()
        return phase == .shutDown
    }

    private func reconcile() async {
        for await _ in wakes { await pass() }
    }

    private func pollUntilEditorDies() async {
        // A child of the editor may keep the server's standard input open.
        while editor?.isRunning != false,
            (try? await Task.sleep(for: LanguageServerLimits.poll)) != nil
        {
            if !documents.isEmpty { wake() }
        }
    }

    private func serve() async {
        while let call = await connection.next(), call.method != "exit" {
            do {
                if let id = call.id { try answer(call, id) } else { try handle(call) }
            } catch {
                guard call.id == nil else {
                    connection.reject(call.id, with: error)
                    continue
                }
                // JSON-RPC allows no response to a notification.
                connection.notify(
                    "window/logMessage", UserMessage(type: .error, message: error.message))
            }
            wake()
        }
    }

    private func requireRunning(_ call: Call) throws(RPCError) {
        let method = call.method.prefix(64)
        if phase == .new { throw RPCError(code: -32_002, "send initialize before \(method)") }
        if phase == .shutDown { throw .invalidRequest("\(method) is not allowed after shutdown") }
    }

    private func answer(_ call: Call, _ id: RequestID) throws(RPCError) {
        if call.method == "initialize" {
            guard phase == .new else { throw .invalidRequest("the server is already initialized") }
            editor = try call.parameters(as: InitializeParameters.self).processId
                .flatMap(LocalProcess.init)
            phase = .running
            let info = ["name": "byline", "version": Version.current]
            return connection.respond(to: id, with: InitializeResult(serverInfo: info))
        }
        try requireRunning(call)
        switch call.method {
        case "shutdown":
            phase = .shutDown
            for document in documents.values { close(document) }
            connection.respond(to: id, with: Connection.Empty?.none)
        case "textDocument/codeAction":
            let uri = try call.parameters(as: DocumentParameters.self).textDocument.uri
            let commands = documents[uri].map(view)?.actions.map { action, title, member in
                ActionCommand(
                    title: title.withoutControls, command: action.rawValue,
                    arguments: [uri] + (member.map { [$0] } ?? []))
            }
            connection.respond(to: id, with: commands ?? [])
        case "workspace/executeCommand":
            let command = try call.parameters(as: ActionCommand.self)
            guard let action = LockAction(rawValue: command.command),
                let uri = command.arguments.first, documents[uri] != nil
            else { throw .invalidParameters("run one of the code actions of an open document") }
            // A take-over waits for the holder's save, and clients block until they are answered.
            connection.respond(to: id, with: Connection.Empty?.none)
            Task { await perform(action, on: uri, member: command.arguments.dropFirst().first) }
        default: throw .unknownMethod(call.method)
        }
    }

    private func handle(_ call: Call) throws(RPCError) {
        guard call.method.hasPrefix("textDocument/did") else { return }
        try requireRunning(call)
        let item = try call.parameters(as: DocumentParameters.self).textDocument
        if call.method == "textDocument/didOpen" { return try open(item) }
        guard !ignored.contains(item.uri) else {
            if call.method == "textDocument/didClose" { ignored.remove(item.uri) }
            return
        }
        // Its didOpen may have been too large. It is protected anyway, without a copy of its text.
        let isMissed = documents[item.uri].map { $0.closed != nil } ?? true
        if isMissed, call.method == "textDocument/didChange" {
            try open(.init(uri: item.uri, version: nil, text: nil))
        }
        if let document = documents[item.uri], document.closed == nil {
            switch call.method {
            case "textDocument/didChange": try change(document, to: item.version, call)
            case "textDocument/didSave": didSave(document)
            case "textDocument/didClose": close(document)
            default: break
            }
        }
        if isMissed {
            throw .invalidRequest("\(call.method.prefix(64)) came before the document's didOpen")
        }
    }

    private func open(_ item: DocumentParameters.Item) throws(RPCError) {
        if let document = documents[item.uri] {
            let isRepeated = document.closed == nil
            if isRepeated { keepUnsavedText(of: document) }
            document.reopen(text: item.text)
            document.version = item.version
            if isRepeated { throw .invalidRequest("the document is already open") }
            return
        }
        ignored.insert(item.uri)
        guard let url = URL(string: item.uri), url.isFileURL else { return }
        do {
            guard let file = try FolderFile.at(url.path(percentEncoded: false)), file.isDocument
            else { return }
            ignored.remove(item.uri)
            documents[item.uri] = Document(file, text: item.text)
            documents[item.uri]?.version = item.version
        } catch {
            show("\(url.lastPathComponent) is not protected: \(error)", as: .warning)
        }
    }

    private func change(_ document: Document, to version: Int?, _ call: Call) throws(RPCError) {
        if let version, let last = document.version, version < last {
            throw .invalidRequest("version \(version) came after version \(last) and was ignored")
        }
        document.version = version
        do throws(RPCError) {
            let changes = try call.parameters(as: ChangeParameters.self).contentChanges
            guard changes.allSatisfy({ $0.range.map { $0.start <= $0.end } ?? true }) else {
                throw .invalidParameters("a change's range ends before it starts")
            }
            document.change(changes)
        } catch {
            // The text has changed in an unknown way. Keep what was known of it until now.
            keepUnsavedText(of: document)
            document.change(nil)
            throw error
        }
    }

    private func didSave(_ document: Document) {
        document.lastUsed = .now
        guard let (base, revision, isNew) = document.text.didSave() else { return }
        guard document.isHeld || isNew else { return document.isRequested = false }
        if document.file.isSafeToRead {
            try? versions.keep(document.file, isIdle: false, because: .saved)
        } else if let bytes = document.text.bytes {
            try? versions.keep(text: bytes, of: document.article, because: .saved)
        }
        versions.pruneUnlessWatched(at: home)
        document.unreportedSave = (revision, document.unreportedSave?.base ?? base)
        document.isRequested = true
    }

    private func close(_ document: Document) {
        // She may be closing it because she cannot save, or the terminal may have gone.
        if document.closed == nil { keepUnsavedText(of: document) }
        document.closed = document.closed ?? .now
    }

    /// Shows a message in the editor.
    func show(_ text: String, as severity: Severity) {
        connection.notify(
            "window/showMessage",
            UserMessage(type: severity, message: "Byline: " + text.withoutControls))
    }
}
