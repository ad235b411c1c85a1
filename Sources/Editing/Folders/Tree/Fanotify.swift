internal import CFanotify
internal import Dispatch
internal import DocumentIO
internal import Documents
internal import Glibc
internal import Synchronization

/// The kernel's reports of other processes' reads; see fanotify(7).
///
/// inotify cannot tell the watcher's own reads from those of others. These reports also have a
/// queue of their own, so that a flood of reads costs no other event.
final class Fanotify: Sendable {
    /// Identifies a directory.
    typealias Handle = [UInt8]

    struct File: Hashable {
        let directory: Handle
        let name: String
    }

    /// A sync tool reads the old file just before it renames its download, so the order matters.
    struct Reads {
        /// Whether it was read before the last rename onto its name, or without such a rename.
        private(set) var isBeforeRename = false
        private(set) var isAfterRename = false
        private var wasRenamed = false

        fileprivate mutating func addRead() {
            if wasRenamed { isAfterRename = true } else { isBeforeRename = true }
        }

        fileprivate mutating func addRename() {
            if exchange(&isAfterRename, with: false) { isBeforeRename = true }
            wasRenamed = true
        }
    }

    struct Report {
        var files: [File: Reads] = [:]
        /// Whether reads were dropped.
        var hasGap = false
    }

    private final class Queue: Sendable {
        let report = Mutex(Report())
        let isMuted = Atomic(false)
    }

    /// The sizes of `struct file_handle` without its data, and of the largest data.
    private static let handleHead = 8
    private static let handleData = 128

    private let descriptor: Int32
    private let source: Mutex<any DispatchSourceRead>
    private let queue = Queue()

    /// Nil if the kernel refuses. `wake` is called when reads wait.
    init?(wake: @escaping @Sendable () -> Void) {
        let descriptor = open_read_events()
        guard descriptor >= 0 else { return nil }
        self.descriptor = descriptor
        source = Mutex(DispatchSource.makeReadSource(fileDescriptor: descriptor))
        source.withLock { [queue] source in
            source.setEventHandler {
                let hasReads = queue.report.withLock { Self.read(descriptor, into: &$0) }
                if hasReads, !queue.isMuted.load(ordering: .relaxed) { wake() }
            }
            source.setCancelHandler { close(descriptor) }
            source.activate()
        }
    }

    deinit { source.withLock { $0.cancel() } }

    /// Watches a directory's files; nil if its file system does not allow that.
    func add(_ directory: String) -> Handle? {
        guard watch_reads(descriptor, directory) == 0 else { return nil }
        var handle = Handle(repeating: 0, count: Self.handleHead + Self.handleData)
        handle.withUnsafeMutableBytes {
            $0.storeBytes(of: UInt32(Self.handleData), as: UInt32.self)
        }
        guard get_handle(directory, &handle) == 0 else { return nil }
        return handle.withUnsafeBytes(Self.handle)
    }

    /// Whether reads wait for the next pass, instead of causing one.
    func setMuted(_ isMuted: Bool) { queue.isMuted.store(isMuted, ordering: .relaxed) }

    /// The reads up to this moment that were not taken yet. They stay if `isReady` returns false,
    /// which is called once they are collected.
    func take(if isReady: () -> Bool) -> Report? {
        queue.report.withLock { report in
            _ = Self.read(descriptor, into: &report)
            return isReady() ? exchange(&report, with: Report()) : nil
        }
    }

    private static func handle(at bytes: UnsafeRawBufferPointer) -> Handle {
        Handle(bytes.prefix(handleHead + Int(bytes.loadUnaligned(as: UInt32.self))))
    }

    /// Returns whether another process has read a document.
    private static func read(_ descriptor: Int32, into report: inout Report) -> Bool {
        var hasReads = false
        withUnsafeTemporaryAllocation(byteCount: 32_768, alignment: 8) { buffer in
            // A bounded number of rounds, because a flood may never leave the queue empty.
            for _ in 0..<FolderLimits.readBatches {
                let count = Glibc.read(descriptor, buffer.baseAddress, buffer.count)
                guard count > 0 else { return }
                var rest = UnsafeRawBufferPointer(rebasing: buffer[..<count])
                while rest.count >= MemoryLayout<fanotify_event_metadata>.size {
                    let length = Int(rest.loadUnaligned(as: UInt32.self))
                    let event = UnsafeRawBufferPointer(rebasing: rest.prefix(length))
                    if parse(event, into: &report) { hasReads = true }
                    rest = UnsafeRawBufferPointer(rebasing: rest.dropFirst(length))
                }
            }
            report.hasGap = true
        }
        return hasReads
    }

    private static func parse(_ bytes: UnsafeRawBufferPointer, into report: inout Report) -> Bool {
        let event = bytes.loadUnaligned(as: fanotify_event_metadata.self)
        // After the event come the header of its only record, the file system's id and the handle.
        let start = Int(event.metadata_len) + MemoryLayout<fanotify_event_info_fid>.size
        guard event.mask & UInt64(FAN_Q_OVERFLOW) == 0, bytes.count > start + handleHead,
            report.files.count < FolderLimits.queuedReads
        else {
            report.hasGap = true
            return false
        }
        let directory = handle(at: UnsafeRawBufferPointer(rebasing: bytes[start...]))
        let name = String(
            decoding: bytes.dropFirst(start + directory.count).prefix { $0 != 0 }, as: UTF8.self)
        guard FileName.isDocument(name) else { return false }
        let file = File(directory: directory, name: name)
        let isRead =
            event.mask & UInt64(FAN_ACCESS | FAN_CLOSE_NOWRITE) != 0 && event.pid != getpid()
        // The kernel merges the events of one process, which reads before it renames.
        if isRead { report.files[file, default: Reads()].addRead() }
        if event.mask & UInt64(FAN_MOVED_TO) != 0 {
            report.files[file, default: Reads()].addRename()
        }
        return isRead
    }
}
