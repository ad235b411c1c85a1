internal import FoundationEssentials
package import Languages

extension HomeLocation {
    /// The file with the code of the chosen language; it is missing if the locale decides.
    package var languageFile: String { state + "/language" }

    package var chosenLanguage: Language? {
        let text = try? String(contentsOfFile: languageFile, encoding: .utf8)
        return Language.named(text?.filter { !$0.isWhitespace })
    }

    /// The editor's language: her choice, or else that of the locale.
    package var language: Language {
        chosenLanguage ?? .ofLocale(ProcessInfo.processInfo.environment)
    }
}
