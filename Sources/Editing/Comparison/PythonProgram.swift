/// The programs behind `byline diff`, `byline merge` and `byline compare`. Python reads ZIP and
/// XML, and is the way to drive LibreOffice.
public enum PythonProgram {
    /// The source of each module, by its file's name.
    public static var modules: [String: String] { EmbeddedFiles.texts }
}
