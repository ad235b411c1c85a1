/// What happens to an article if its holder does not answer a request for it.
public typealias AskOutlook = OpenEnum<LockAnswer.Outlook>

extension LockAnswer {
    /// The phantom type of ``AskOutlook``.
    public enum Outlook {}
}

extension AskOutlook {
    /// The holder keeps it.
    public static var kept: Self { named() }
    /// The holder keeps it while there may be unsaved changes.
    public static var keptWhileUnsaved: Self { named() }
    /// It passes to the asker if the holder stays idle.
    public static var passesIfIdle: Self { named() }
    /// It passes to the asker, because an agent holds it.
    public static var passes: Self { named() }
}
