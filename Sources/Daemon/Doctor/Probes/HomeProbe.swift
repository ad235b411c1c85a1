internal import BylineClient
internal import Glibc
internal import Newsroom
internal import Storage
internal import TimeLimits

/// What the home says without its daemon.
struct HomeProbe {
    var membership = Observations.Membership.member
    var disk = Observations.Disk.working
    var boot: Boot?
    var freeBytes: UInt64?
    var lastOwner: HomeSurvey.Owner?

    static func read(_ home: String) async -> HomeProbe {
        await within(DoctorLimits.listening) { await onThread { readBlocking(home) } }
            ?? HomeProbe(disk: .stalled)
    }

    private static func readBlocking(_ home: String) -> HomeProbe {
        var probe = HomeProbe(freeBytes: space(at: home), lastOwner: HomeSurvey.lastOwner(of: home))
        if access(home, R_OK) == 0, access(home, W_OK) != 0 {
            probe.disk = errno == EROFS ? .readOnly : .notWritable
        }
        do throws(StorageError) {
            probe.boot = try HomeSurvey.boot(at: home)
        } catch {
            switch error {
            case .noNewsroom: probe.membership = .notJoined
            case .full: probe.freeBytes = 0
            default: probe.membership = .unusable(error.description)
            }
        }
        return probe
    }

    /// Returns the bytes that this user can write at `path`, which need not exist yet.
    private static func space(at path: String) -> UInt64? {
        var disk = statvfs()
        guard statvfs(path, &disk) == 0 else {
            guard errno == ENOENT, let slash = path.lastIndex(of: "/") else { return nil }
            return space(at: slash == path.startIndex ? "/" : String(path[..<slash]))
        }
        // A file system without a size or an inode table reports totals of 0.
        guard disk.f_blocks > 0 else { return nil }
        guard disk.f_files == 0 || disk.f_ffree > 0 else { return 0 }
        return UInt64(geteuid() == 0 ? disk.f_bfree : disk.f_bavail) * UInt64(disk.f_frsize)
    }
}
