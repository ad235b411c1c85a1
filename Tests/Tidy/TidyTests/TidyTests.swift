import Testing

@Suite struct TidyTests {
    @Test("the repository follows every rule", arguments: Rule.all)
    func habit(_ rule: Rule) throws {
        for finding in rule.findings(try Repository.files()) {
            Issue.record("\(finding)")
        }
    }

    @Test("the top level stays small")
    func topLevel() {
        for name in Layout.strangers(among: Repository.trackedTopLevel()) {
            Issue.record(
                "\(name) is not allowed at the top level; move it to Sources, Tests or scripts")
        }
    }

    @Test("every exception to the dead-code rule is still needed")
    func allowance() throws {
        let dead = Set(DeadCode.names(in: try Repository.files()).map(\.name))
        #expect(DeadCode.expectedByLibraries.subtracting(dead) == [], "remove them from the list")
    }

    @Test("the rules check the real sources, not an empty directory")
    func seesTheSources() throws {
        let targets = Set(try Repository.files().filter { $0.isSource }.compactMap(\.target))
        #expect(targets.isSuperset(of: Arrows.pure.keys))
        #expect(targets.isSuperset(of: Arrows.forbidden.flatMap(\.targets)))
        let editing = try Repository.files().filter {
            $0.isSwift && $0.path.hasPrefix("Sources/Editing/")
        }
        #expect(Set(editing.compactMap(\.target)) == Arrows.editing)
        #expect(try Repository.files().contains { $0.isDeterministic && !$0.isPure })
    }
}
