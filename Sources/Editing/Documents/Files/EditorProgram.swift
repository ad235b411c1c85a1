/// A program whose markers are known. This file is the table of all that tells them apart.
package enum EditorProgram: String, CaseIterable, Sendable {
    case libreOffice = "LibreOffice"
    case vim = "Vim"
    case nano
    case emacs = "Emacs"
    case kate = "Kate"
    case microsoftOffice = "Microsoft Office"
    case inCopy = "InCopy or InDesign"

    package var rules: Rules {
        switch self {
        case .libreOffice:
            Rules(
                marker: .libreOffice, process: .opensDocument("soffice"), changes: .hidden,
                saves: .renewedMarker, ignoresLeftover: true)
        case .vim:
            Rules(
                marker: .swap, process: .opensMarker, changes: .flag, saves: .documentTime,
                ignoresLeftover: true)
        case .nano: Rules(marker: .swap, process: .hasPID("nano"), changes: .stickyFlag)
        case .emacs:
            Rules(
                marker: .emacs, process: .hasPID("emacs"), changes: .presence,
                ignoresLeftover: true)
        case .kate:
            Rules(marker: .kate, process: .opensMarker, changes: .presence, namesUser: false)
        case .microsoftOffice: Rules(marker: .microsoftOffice, process: .none, changes: .hidden)
        case .inCopy: Rules(marker: .inCopy, process: .none, changes: .hidden)
        }
    }

    /// What a program's marker and process show.
    package struct Rules: Sendable {
        /// How its process is found, with a part of its executable's name.
        package enum Process: Hashable, Sendable {
            case opensDocument(String)
            case opensMarker
            /// The marker names it.
            case hasPID(String)
            /// It runs only on other machines.
            case none
        }

        /// How its marker shows unsaved changes.
        package enum Changes: Sendable {
            case hidden, flag
            /// The first change recreates the marker with a flag, which stays set after a save.
            case stickyFlag
            /// The marker exists only while there are any.
            case presence
        }

        /// What shows that it has saved the file.
        package enum Saves: Sendable {
            /// It writes its marker just before.
            case renewedMarker
            /// It then writes the file's time into its marker.
            case documentTime
            /// Only the number of bytes that its process has written.
            case output
        }

        package let marker: MarkerName.Kind
        package let process: Process
        package let changes: Changes
        package var saves = Saves.output
        /// Whether it reuses or deletes the marker of its own crash without a question.
        package var ignoresLeftover = false
        /// False if only the marker's owner tells whose it is.
        package var namesUser = true

        package var opensDocument: Bool { if case .opensDocument = process { true } else { false } }
    }
}

extension MarkerName {
    /// The marker's format.
    package enum Kind: CaseIterable, Sendable {
        case libreOffice
        /// The swap file of Vim, which nano imitates.
        case swap
        case emacs, kate, microsoftOffice, inCopy

        /// What stands before and after the document's name, and the rule for sync tools.
        package var naming: (prefix: String, suffix: String, ignoreRule: String?) {
            switch self {
            case .libreOffice: (".~lock.", "#", ".~lock.*")
            case .swap: (".", ".swp", ".*.sw?")
            case .emacs: (".#", "", ".#*")
            case .kate: (".", ".kate-swp", ".*.kate-swp")
            case .microsoftOffice: ("~$", "", nil)
            case .inCopy: ("~", ".idlk", nil)
            }
        }

        /// The program that is taken for its writer unless its bytes name another one.
        package var program: EditorProgram {
            EditorProgram.allCases.first { $0.rules.marker == self } ?? .libreOffice
        }
    }
}
