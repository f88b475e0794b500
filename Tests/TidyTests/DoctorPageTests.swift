import Testing

/// Checks the page that explains the findings of `glustercli doctor`.
@Suite struct DoctorPageTests {
    @Test func thePageExplainsEveryCodeAndNoOther() throws {
        let page = try SourceTree.text("docs/operators/doctor.md")
        let source = try SourceTree.text("Sources/gd2-rest/Control/Health/HealthCode.swift")
        let explained = page.matches(of: /(?m)^### ([A-Z_]+)$/).map { String($0.1) }
        let known = source.matches(of: /case \w+ = "([A-Z_]+)"/).map { String($0.1) }
        #expect(known.count >= 10)
        #expect(
            explained.filter(known.contains) == known, "the page has another order or too few codes"
        )
        let features = try SourceTree.files(below: "Sources").flatMap(\.lines)
            .compactMap { $0.firstMatch(of: /code: "([A-Z_]+)"/).map { String($0.1) } }
        #expect(Set(explained) == Set(known + features))
    }

    @Test func everyFindingHasARemedy() throws {
        let page = try SourceTree.text("docs/operators/doctor.md")
        for section in page.split(separator: "\n### ").dropFirst() {
            let code = section.prefix { $0 != "\n" }
            #expect(section.contains("\n**Remedy:** "), "\(code) has no remedy")
        }
    }

    /// A problem with an undeclared code would count as resolved whenever its check fails.
    @Test func theChecksOfFeaturesDeclareEveryCode() throws {
        let lines = try SourceTree.files(below: "Sources/Features").flatMap(\.lines)
        let used = lines.compactMap { $0.firstMatch(of: /code: "([A-Z_]+)"/).map { String($0.1) } }
        let declared = lines.indices.filter { lines[$0].contains("codes: [") }
            .map { lines[$0...].prefix(10).joined().prefix { $0 != "]" } }
            .flatMap { $0.matches(of: /"([A-Z_]+)"/).map { String($0.1) } }
        #expect(Set(used) == Set(declared))
    }

    @Test func theImportPageExplainsEveryCodeAndNoOther() throws {
        let page = try SourceTree.text("docs/operators/import.md")
        let source = try SourceTree.text(
            "Sources/Features/GlusterdImport/Control/Check/ImportCode.swift")
        let explained = page.split(separator: "\n").filter { $0.hasPrefix("| `") }
            .compactMap { $0.split(separator: "|").first }
            .flatMap { $0.matches(of: /`([A-Z_]+)`/).map { String($0.1) } }
        let known = source.matches(of: /case \w+ = "([A-Z_]+)"/).map { String($0.1) }
        #expect(known.count >= 10)
        #expect(Set(explained) == Set(known))
    }
}
