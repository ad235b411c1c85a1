public import Foundation

/// A pseudo-terminal on which a test acts as the user (pty(7)).
public struct PseudoTerminal {
    /// The end that a program uses as its terminal.
    public let user: FileHandle
    private let keyboard: FileHandle

    /// Opens a pseudo-terminal.
    public init() throws {
        // unlockpt(3) and ptsname(3), which Glibc's module map leaves out, are these two calls.
        let unlock = UInt(0x4004_5431)
        let number = UInt(0x8004_5430)
        var locked: CInt = 0
        var index: CUnsignedInt = 0
        let descriptor = open("/dev/ptmx", O_RDWR | O_NOCTTY)
        guard descriptor >= 0, ioctl(descriptor, unlock, &locked) == 0,
            ioctl(descriptor, number, &index) == 0
        else { throw POSIXError(.init(rawValue: errno) ?? .EIO) }
        keyboard = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        let terminal = open("/dev/pts/\(index)", O_RDWR | O_NOCTTY)
        guard terminal >= 0 else { throw POSIXError(.init(rawValue: errno) ?? .EIO) }
        user = FileHandle(fileDescriptor: terminal, closeOnDealloc: true)
    }

    /// Sets the window size.
    public func resize(lines: UInt16, columns: UInt16) throws {
        var size = winsize(ws_row: lines, ws_col: columns, ws_xpixel: 0, ws_ypixel: 0)
        guard ioctl(keyboard.fileDescriptor, UInt(TIOCSWINSZ), &size) == 0 else {
            throw POSIXError(.init(rawValue: errno) ?? .EIO)
        }
    }

    /// Returns the output since the last call. A program can block until its output is read.
    public func read() -> String {
        _ = fcntl(keyboard.fileDescriptor, F_SETFL, O_NONBLOCK)
        var shown: [UInt8] = []
        var part = [UInt8](repeating: 0, count: 4_096)
        while true {
            let count = Foundation.read(keyboard.fileDescriptor, &part, part.count)
            guard count > 0 else { return String(decoding: shown, as: UTF8.self) }
            shown += part.prefix(count)
        }
    }

    /// Types `text`.
    public func type(_ text: String) throws {
        try keyboard.write(contentsOf: Data(text.utf8))
    }
}
