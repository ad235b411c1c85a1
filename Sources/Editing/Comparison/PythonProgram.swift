/// The programs behind `byline diff`, `byline merge` and `byline compare`. Python reads ZIP and
/// XML, and is the way to drive LibreOffice.
public enum PythonProgram {
    /// The source of each module, by its name.
    public static var modules: [String: [UInt8]] {
        [
            "alignment": PackageResources.alignment_py,
            "marks": PackageResources.marks_py,
            "merge": PackageResources.merge_py,
            "merge_body": PackageResources.merge_body_py,
            "merge_diff3": PackageResources.merge_diff3_py,
            "merge_edits": PackageResources.merge_edits_py,
            "merge_ids": PackageResources.merge_ids_py,
            "merge_names": PackageResources.merge_names_py,
            "merge_numbers": PackageResources.merge_numbers_py,
            "merge_odt": PackageResources.merge_odt_py,
            "merge_package": PackageResources.merge_package_py,
            "merge_parts": PackageResources.merge_parts_py,
            "merge_plain": PackageResources.merge_plain_py,
            "merge_report": PackageResources.merge_report_py,
            "merge_runs": PackageResources.merge_runs_py,
            "merge_sentences": PackageResources.merge_sentences_py,
            "merge_styles": PackageResources.merge_styles_py,
            "merge_verify": PackageResources.merge_verify_py,
            "merge_xml": PackageResources.merge_xml_py,
            "office_compare": PackageResources.office_compare_py,
            "office_connection": PackageResources.office_connection_py,
            "office_content": PackageResources.office_content_py,
            "office_documents": PackageResources.office_documents_py,
            "office_formats": PackageResources.office_formats_py,
            "office_marks": PackageResources.office_marks_py,
            "office_resolver": PackageResources.office_resolver_py,
            "office_window": PackageResources.office_window_py,
            "package": PackageResources.package_py,
            "remainder": PackageResources.remainder_py,
            "texts": PackageResources.texts_py,
            "word_diff": PackageResources.word_diff_py,
        ]
    }
}
