internal import Replication

/// The newsroom key and its rotation schedule.
public struct Keyring: Hashable, Sendable {
    /// The newsroom key, or nil until it is known.
    public private(set) var newsroomKey: NewsroomKey?
    /// The time from which the rotation delay counts: when a rotation became necessary, or the
    /// retry time after the last request.
    private var rotationDue: Moment?

    init(newsroomKey: NewsroomKey? = nil) { self.newsroomKey = newsroomKey }

    package func holdsKey(of rotation: KeyRotation) -> Bool {
        newsroomKey.map { $0.comes(from: rotation) } ?? false
    }

    /// Installs a key if it matches the current rotation or, if there is no rotation, if it is the
    /// first key received. Returns whether it was installed.
    mutating func install(_ key: NewsroomKey, after rotation: KeyRotation?) -> Bool {
        guard rotation.map({ key.comes(from: $0) }) ?? (newsroomKey == nil) else { return false }
        newsroomKey = key
        rotationDue = nil
        return true
    }

    /// Cancels a pending rotation, because no removed member knows the key or another node is
    /// responsible for rotating it.
    mutating func cancelRotation() { rotationDue = nil }

    /// Returns the generation of the key to create now, or nil until the rotation delay has passed.
    /// `turn` is the number of admins that should rotate before this one.
    mutating func requestRotation(
        after rotation: KeyRotation?, turn: Int, at now: Moment
    ) -> UInt32? {
        guard let generation = nextGeneration(after: rotation?.generation ?? 1) else {
            rotationDue = nil
            return nil
        }
        guard let since = rotationDue else {
            rotationDue = now
            return nil
        }
        guard now - since >= NewsroomLimits.rotationDelay * Int64(turn + 1) else { return nil }
        rotationDue = now + NewsroomLimits.rotationRetry
        return generation
    }

    /// Returns a generation above both the effective rotation's and the held key's. If the held key
    /// has the maximum generation, which only a malicious admin can cause, it is ignored. Returns
    /// nil if the effective rotation has the maximum, until that admin is removed.
    private func nextGeneration(after counting: UInt32) -> UInt32? {
        let highest = max(counting, newsroomKey?.generation ?? 1)
        if highest < .max { return highest + 1 }
        return counting < .max ? counting + 1 : nil
    }
}

extension NewsroomKey {
    fileprivate func comes(from rotation: KeyRotation) -> Bool {
        generation == rotation.generation && commitment == rotation.commitment
    }
}
