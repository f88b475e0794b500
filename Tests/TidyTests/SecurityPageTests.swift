import Testing

@Suite struct SecurityPageTests {
    @Test func thePageListsEveryActionWithItsCallers() throws {
        let callers = ["ownNode": "own node", "pmap": "gd2-pmap"]
        var declared: [String: String] = [:]
        for file in try SourceTree.files(below: "Sources")
        where file.lines.contains(where: { $0.contains("= NodeAction<") }) {
            let text = file.lines.joined(separator: "\n")
            let found = text.matches(
                of: /= NodeAction<.*>\(\s*"([a-z.-]+)"(?:,\s+from: \.(\w+))?(?:\)|,\s+timeout:)/)
            #expect(found.count == text.ranges(of: "= NodeAction<").count, "\(file)")
            for match in found {
                declared[String(match.1)] = match.2.flatMap { callers[String($0)] } ?? "any node"
            }
        }
        var listed: [String: String] = [:]
        let page = try SourceTree.text("docs/security.md")
        for row in page.matches(of: /(?m)^\| (`[^|]+`) \| (any node|own node|gd2-pmap) \|/) {
            for name in row.1.matches(of: /`([^`]+)`/) { listed[String(name.1)] = String(row.2) }
        }
        #expect(declared.count > 30)
        #expect(listed == declared)
    }
}
