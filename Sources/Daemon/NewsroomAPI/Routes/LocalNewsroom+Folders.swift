internal import BylineClient
internal import LocalAPI
internal import Newsroom
internal import Node

extension LocalNewsroom {
    /// The routes that the folder watcher uses.
    var folderRoutes: [Route] {
        [
            Route(.get, "/v1/folders") { _ in await node.read { folders.list(in: $0) } },
            Route(.post, "/v1/folders") { try await report($0.decode(FoldersRequest.self)) },
            Route(.post, "/v1/folders/alerts") { try await show($0.decode(FileAlert.self)) },
            Route(.get, "/v1/locks/{article}/revisions") { call in
                let article = try id(call.article)
                return await node.read { Views(state: $0).revisions(of: article) }
            },
        ]
    }

    private func report(_ request: FoldersRequest) async throws(APIError) -> FolderList {
        guard request.folders.count <= NewsroomLimits.folders else {
            throw .badRequest(
                "\(request.folders.count) folders were given; the limit is "
                    + "\(NewsroomLimits.folders)", field: "folders")
        }
        let names = try request.folders.map { folder throws(APIError) in
            try text("name", folder.name, NewsroomLimits.folderNameBytes)
        }
        guard let session = try sessionID(request.session),
            await node.read({ $0.locking.sessionTable.sessions[session] != nil })
        else { throw .noSession(request.session) }
        folders.replace(with: request.folders, from: session)
        // A member that may not publish, such as a removed one, still shows its folders locally.
        return try await ask(.setFolders(names.compactMap(\.self), session)) { _, state in
            folders.list(in: state)
        }
    }

    private func show(_ alert: FileAlert) async throws(APIError) -> Event {
        guard FileAlert.names.contains(alert.event) else {
            throw .badRequest(
                "\"\(alert.event.rawValue.prefix(64))\" is not an alert about a file; use one of "
                    + FileAlert.names.map(\.rawValue).joined(separator: ", "), field: "event")
        }
        guard let text = try text("text", alert.text, NewsroomAPILimits.fileAlertBytes) else {
            throw .badRequest("the alert has no text; add one", field: "text")
        }
        let editorText = try self.text(
            "editorText", alert.editorText, NewsroomAPILimits.fileAlertBytes)
        let (article, session) = (try id(alert.article), try sessionID(alert.session))
        return await node.read { state in
            let views = Views(state: state)
            let event = Event(alert.event, "\(text)", of: "\(article)") {
                $0.lock = views.lock(of: article)
                ($0.session, $0.conflict) = (session?.description, alert.conflict)
                $0.at = views.timestamp(state.now.wall)
                $0.editorText = editorText?.description.withoutControls ?? $0.text.asSentence
            }
            folders.add(event)
            hub.publish(event)
            sinks.enqueue(event, on: node.eventLoop)
            return event
        }
    }
}
