internal import BylineClient
internal import Folders

extension ArticleName {
    /// Returns the article id for an argument, which is a file inside a folder or else an id.
    static func resolved(_ argument: String) throws(Obstacle) -> String {
        let file: FolderFile?
        do {
            file = try FolderFile.named(argument)
        } catch {
            throw Obstacle(error.description)
        }
        guard let file else { return try normalized(argument) }
        return file.article
    }
}
