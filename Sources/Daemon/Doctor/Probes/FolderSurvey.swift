internal import BylineClient
internal import FolderIdentity
internal import SystemAccess
internal import SystemPackage

/// The home's folders as they look without the watcher.
struct FolderSurvey {
    var count = 0
    /// The `python3` that may make LibreOffice crash.
    var foreignPython: String?
    /// One sentence for each problem, with its remedy.
    var problems: [String] = []

    static func read(_ home: HomeLocation) async -> FolderSurvey {
        let late =
            "a folder's disk or server does not answer, so nothing is claimed there; check the "
            + "network and the server"
        return await within(DoctorLimits.listening) { await onThread { readBlocking(home) } }
            ?? FolderSurvey(problems: [late])
    }

    private static func readBlocking(_ home: HomeLocation) -> FolderSurvey {
        do throws(FileError) {
            let entries = try FolderSettings.load(from: home).folders
            return FolderSurvey(
                count: entries.count, foreignPython: OfficePython.foreign,
                problems: entries.map(\.root).compactMap(problem)
                    + entries.compactMap { $0.modeProblem(in: home) })
        } catch {
            return FolderSurvey(problems: [error.description])
        }
    }

    private static func problem(of root: FilePath) -> String? {
        do throws(FileError) {
            guard try Folder.at(root) == nil else { return nil }
            return "\(root) is unavailable or has lost its file .byline, so nothing is claimed "
                + "there; mount it, or add it again"
        } catch {
            return error.description
        }
    }
}
