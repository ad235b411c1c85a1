import ArgumentParser
import Testing

@testable import byline

@Suite struct HelpLayoutTests {
    private func commands(below command: any ParsableCommand.Type) -> [any ParsableCommand.Type] {
        [command] + command.configuration.subcommands.flatMap(commands)
    }

    /// Otherwise the parser describes the command's type at every start, which is slow.
    @Test func `every command has a name`() {
        let unnamed = commands(below: Byline.self).filter { $0.configuration.commandName == nil }
        #expect(unnamed.map { "\($0)" } == [])
    }

    @Test func `at 80 columns, no example is broken and each option keeps its column`() {
        for command in commands(below: Byline.self) {
            let page = Byline.helpMessage(for: command, columns: 80).split(separator: "\n")
            let written = command.configuration.discussion.split(separator: "\n")
            for example in written where example.hasPrefix("  ") {
                #expect(page.contains(example), "\(command) breaks \(example)")
            }
            for line in page.drop(while: { !$0.hasPrefix("USAGE:") }) {
                #expect(line.prefix { $0 == " " }.count != 8, "\(command): \(line)")
            }
        }
    }

    @Test(arguments: ["start", "stop", "restart", "logs"])
    func `the command that is suggested for an action of the daemon parses`(word: String) throws {
        let words = try #require(CommandName.suggestion(by: word)).split(separator: " ")
        let command = try Byline.parseAsRoot(words.map(String.init)) as? DaemonCommand
        #expect(command?.action.rawValue == word)
    }
}
