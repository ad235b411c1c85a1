extension String {
    /// Whether two names mean the same desk. Upper case comes first, so that `ß` equals `SS`.
    package func isSameDesk(as other: String?) -> Bool {
        self == other || uppercased().lowercased() == other?.uppercased().lowercased()
    }
}
