internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import FoundationEssentials
internal import Glibc
internal import Vocabulary

/// Does for the board and the set-up page what the daemon must not: it reads files and starts
/// programs. Most actions run an ordinary command.
struct PageCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "page", abstract: "Perform a request of the board.", shouldDisplay: false)

    @Argument var action: String
    @Argument var json: String
    @OptionGroup var home: HomeOption

    func run() async throws {
        let request = try APICoding.decode(PageRequest.self, from: Data(json.utf8))
        let location = try home.location()
        // No argument may be taken for a file of the daemon's directory.
        chdir("/")
        switch PageRequest.Action(rawValue: action) {
        case .documents: try Output.json(await DocumentList(in: location))
        case .doctor: try await run(DoctorCommand.self, ["--json"])
        case .suggestions: try Output.json(await FolderSuggestions(in: location))
        case .browse:
            try Output.json(
                DirectoryReport(
                    browsing: request.path == nil ? FolderSuggestions.userHome : request.directory))
        case .addFolder: try await add(request, in: location)
        case .removeFolder: try await run(FolderRemoveCommand.self, ["--", request.directory])
        case .names:
            let names = try NameOptions.parse(["--name=" + (request.name ?? NameOptions.account)])
                .names()
            try Output.json(["editor": "\(names.editor)", "device": "\(names.device)"])
        case .start: try Output.json(await Startup(home: location).board())
        case .install: try await Startup(home: location).install()
        case .setup: try Output.json(await Startup(home: location).setup())
        case .setAside: _ = try await location.setAside()
        case let action?:
            do {
                let document = try await WatchedDocument(request.article ?? "", in: location)
                try await perform(action, on: document, request)
            } catch let error as WatchedDocument.Forbidden {
                Output.error("byline: \(error.message)")
                throw ExitCode(PageRequest.forbiddenStatus)
            }
        case nil: throw Failure(.other, "byline has another version; install it again")
        }
    }

    private func perform(
        _ action: PageRequest.Action, on document: WatchedDocument, _ request: PageRequest
    ) async throws {
        let file = ["--", document.path]
        if [.diff, .proposal, .merge, .compare, .resolve].contains(action) {
            try await document.checkConflictFiles()
        }
        switch action {
        case .versions: try await run(VersionsCommand.self, ["--json"] + file)
        case .diff:
            try await document.checkReading()
            try await run(DiffCommand.self, ["--json"] + file + [request.version])
        case .restore: try await run(RestoreCommand.self, ["--json"] + file + [request.version])
        case .proposal: try await run(MergeCommand.self, ["--json"] + file)
        case .merge:
            let options = try ["--json", "--yes", request.rival, "--revision=" + request.version]
            try await run(MergeCommand.self, options + file)
        case .compare: try await run(CompareCommand.self, file)
        case .resolve:
            try await run(ConflictsCommand.self, ["--resolved=" + document.path, request.rival])
        case .open: try await document.open()
        default: throw Failure(.usage, "\(action) is not an action on a document")
        }
    }

    private func add(_ request: PageRequest, in location: HomeLocation) async throws {
        guard [nil, .copy, .share].contains(request.mode) else {
            throw Failure(.usage, "a folder's mode is copy or share; choose one")
        }
        let options = [
            request.mode.map { "--" + $0.rawValue }, request.name.map { "--name=" + $0 },
            request.writeIgnores == true ? "--write-ignores" : nil,
        ]
        try await run(
            FolderAddCommand.self, options.compactMap(\.self) + ["--", request.directory])
        await Startup(home: location).startWatcher()
    }

    private func run(_ type: any ParsableCommand.Type, _ arguments: [String]) async throws {
        var command = try type.parseAsRoot((home.home.map { ["--home=" + $0] } ?? []) + arguments)
        guard var asynchronous = command as? any AsyncParsableCommand else {
            return try command.run()
        }
        try await asynchronous.run()
    }
}

extension PageRequest {
    fileprivate var directory: String {
        get throws(Failure) {
            guard let path, path.hasPrefix("/"), !path.contains("\0") else {
                throw Failure(.usage, "the request has no absolute path; begin it with a slash")
            }
            return path
        }
    }

    fileprivate var version: String {
        get throws(Failure) {
            guard let revision, revision.count >= 8, revision.allSatisfy(\.isHexDigit) else {
                throw Failure(.usage, "the request names no revision; add one")
            }
            return revision
        }
    }

    /// The option that selects the conflict's text.
    fileprivate var rival: String {
        get throws(Failure) {
            guard let text, !text.isEmpty else {
                throw Failure(.usage, "the request names no text of the conflict; add one")
            }
            return "--text=" + text
        }
    }
}
