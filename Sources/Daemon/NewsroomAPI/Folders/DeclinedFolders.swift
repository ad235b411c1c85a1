internal import BylineClient
internal import DurableFiles
internal import Foundation
internal import LocalAPI
internal import Synchronization

/// The colleagues' folders that the editor does not use. If the file is lost, she is asked again.
final class DeclinedFolders: Sendable {
    private let file: URL
    private let stored: Mutex<[String]>

    init(of home: HomeLocation) {
        let file = URL(fileURLWithPath: home.state + "/declined-folders.json")
        self.file = file
        stored = Mutex((try? APICoding.decode([String].self, from: Data(contentsOf: file))) ?? [])
    }

    var names: [String] { stored.withLock { $0 } }

    func set(_ name: String, isDeclined: Bool) throws(APIError) {
        let others = names.filter { $0 != name }
        let new = Array(
            (isDeclined ? others + [name] : others).suffix(NewsroomAPILimits.declinedFolders))
        do {
            try DurableFile.replace(file.path, with: APICoding.encode(new))
        } catch {
            throw .unavailable("\(error)")
        }
        stored.withLock { $0 = new }
    }
}
