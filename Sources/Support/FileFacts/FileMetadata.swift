/// A file's metadata from `stat`, compared between scans to detect changes.
package struct FileMetadata: Hashable, Sendable {
    /// The device and inode, which a rename does not change.
    package struct Identity: Hashable, Sendable {
        package let device: UInt64
        package let inode: UInt64

        package init(device: UInt64, inode: UInt64) {
            self.device = device
            self.inode = inode
        }
    }

    /// A file must be unchanged for this long before it is read: a save takes several steps.
    package static let settle = Duration.milliseconds(250)

    package let identity: Identity
    package var size: Int64
    /// The file's modification time (mtime), since 1970. Sync tools preserve this time.
    package var modified: Duration
    /// When the file's content or metadata last changed (ctime), since 1970.
    package var changed: Duration
    package var owner: UInt32 = 0
    package var mode: UInt32 = 0

    package init(identity: Identity, size: Int64, modified: Duration, changed: Duration) {
        self.identity = identity
        self.size = size
        self.modified = modified
        self.changed = changed
    }

    /// Whether this is `other` renamed. Size and time must match too, because inodes are reused.
    package func isRename(of other: FileMetadata) -> Bool {
        (identity, size, modified) == (other.identity, other.size, other.modified)
    }

    package func hasSizeAndTime(of other: FileMetadata?) -> Bool {
        (size, modified) == (other?.size, other?.modified)
    }
}
