import Testing

@Suite struct CheckTableTests {
    @Test func theTableOfGlusterdsChecksNamesExistingTests() throws {
        let page = try SourceTree.text("docs/internals/glusterd-checks.md")
        let files = try SourceTree.files(below: "Tests")
        let tests = page.matches(of: /`(\w+Tests)\.(\w+)`/).map { (String($0.1), String($0.2)) }
        #expect(tests.count > 100)
        var functions: Set<Substring> = []
        for line in files.flatMap(\.lines) where line.contains("func ") {
            functions.formUnion(line.split(whereSeparator: { $0 == " " || $0 == "(" }))
        }
        for (suite, name) in tests { #expect(functions.contains(name[...]), "\(suite).\(name)") }
        for match in page.matches(of: /`((?:e2e|hosts|soak)\/[\w-]+)(?:\.sh)?`/) {
            #expect(throws: Never.self, "\(match.1)") { try SourceTree.text("Tests/\(match.1).sh") }
        }
    }
}
