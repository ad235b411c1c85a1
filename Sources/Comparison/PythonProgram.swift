/// The programs behind `byline diff` and `byline compare`. Python reads ZIP and XML, and is the
/// way to drive LibreOffice.
public enum PythonProgram {
    /// The source of the program that prints the differences by word.
    public static var wordDiff: String {
        String(decoding: PackageResources.word_diff_py, as: UTF8.self)
    }

    /// The source of the program that opens Compare Document.
    public static var officeCompare: String {
        String(decoding: PackageResources.office_compare_py, as: UTF8.self)
    }
}
